package dev.lockstep.tlc.engine.internal.distributed;

import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import tlc2.util.BitVector;
import tlc2.util.LongVec;

/**
 * Encodes and decodes a block of fingerprints, and the response that tells which of them are new.
 */
final class FingerprintCodec {

  private FingerprintCodec() {}

  static void write(LongVec fingerprints, DataOutput out) throws IOException {
    out.writeInt(fingerprints.size());
    for (int i = 0; i < fingerprints.size(); i++) {
      out.writeLong(fingerprints.elementAt(i));
    }
  }

  static LongVec read(DataInputStream in) throws IOException {
    int count = PeerConnection.readCount(in);
    LongVec fingerprints = new LongVec(count + 1);
    for (int i = 0; i < count; i++) {
      fingerprints.addElement(in.readLong());
    }
    return fingerprints;
  }

  static void writeUnseen(BitVector unseen, int count, DataOutput out) throws IOException {
    for (int i = 0; i < count; i++) {
      out.writeBoolean(unseen.get(i));
    }
  }

  static BitVector readUnseen(DataInput in, int count) throws IOException {
    BitVector unseen = new BitVector(count);
    for (int i = 0; i < count; i++) {
      if (in.readBoolean()) {
        unseen.set(i);
      }
    }
    return unseen;
  }
}
