package dev.lockstep.tlc.engine.internal;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads the names of the classes and methods to which a class file refers. */
public final class ConstantPool {

  private static final int UTF8 = 1;
  public static final int CLASS = 7;
  public static final int METHOD = 10;
  public static final int INTERFACE_METHOD = 11;
  private static final int NAME_AND_TYPE = 12;

  private ConstantPool() {}

  /**
   * Returns the constant pool of a class, or an empty array if the loader has no file for it. Each
   * relevant entry becomes a string, or an array of its tag and the indices of other entries.
   */
  public static Object[] of(ClassLoader loader, String name) throws IOException {
    try (InputStream bytes = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
      return bytes == null ? new Object[0] : read(new DataInputStream(bytes));
    }
  }

  private static Object[] read(DataInputStream in) throws IOException {
    in.skipNBytes(8);
    Object[] constants = new Object[in.readUnsignedShort()];
    for (int i = 1; i < constants.length; i++) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case UTF8 -> constants[i] = in.readUTF();
        case CLASS -> constants[i] = new int[] {tag, in.readUnsignedShort()};
        case METHOD, INTERFACE_METHOD, NAME_AND_TYPE ->
            constants[i] = new int[] {tag, in.readUnsignedShort(), in.readUnsignedShort()};
        case 8, 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        case 5, 6 -> {
          in.skipNBytes(8);
          // A long or a double takes two slots.
          i++;
        }
        default -> in.skipNBytes(4);
      }
    }
    return constants;
  }
}
