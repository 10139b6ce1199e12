package dev.lockstep.evaluator.internal.store;

import dev.lockstep.evaluator.internal.value.Value;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Numbers the strings and model values of the states that a {@link BlockCodec} encodes. A
 * checkpoint stores them as text, so that it depends neither on their hashes nor on their ranks.
 * This class is thread-safe.
 */
public final class AtomTable {

  private final Map<Long, Integer> indexesByHash = new ConcurrentHashMap<>();
  private volatile Value[] atoms = new Value[16];
  private int size;

  int indexOf(Value atom) {
    Integer index = indexesByHash.get(atom.hash());
    return index != null ? index : add(atom);
  }

  private synchronized int add(Value atom) {
    Integer index = indexesByHash.get(atom.hash());
    if (index != null) {
      return index;
    }
    Value[] all = size < atoms.length ? atoms : Arrays.copyOf(atoms, 2 * size);
    all[size] = atom;
    atoms = all;
    indexesByHash.put(atom.hash(), size);
    return size++;
  }

  Value get(int index) {
    return atoms[index];
  }

  private synchronized Value[] toArray() {
    return Arrays.copyOf(atoms, size);
  }

  /** Writes the atoms in the order of their indexes. */
  public void write(DataOutput out) throws IOException {
    Value[] all = toArray();
    out.writeInt(all.length);
    for (Value atom : all) {
      out.writeBoolean(atom.kind() == Value.STRING);
      out.writeInt(atom.text().length());
      out.writeChars(atom.text());
    }
  }

  /** Reads a table that {@link #write} has written. The functions return the atom for a text. */
  public static AtomTable read(
      DataInput in, Function<String, Value> strings, Function<String, Value> modelValues)
      throws IOException {
    AtomTable table = new AtomTable();
    for (int left = in.readInt(); left > 0; left--) {
      Function<String, Value> atoms = in.readBoolean() ? strings : modelValues;
      char[] text = new char[in.readInt()];
      for (int i = 0; i < text.length; i++) {
        text[i] = in.readChar();
      }
      table.add(atoms.apply(new String(text)));
    }
    return table;
  }
}
