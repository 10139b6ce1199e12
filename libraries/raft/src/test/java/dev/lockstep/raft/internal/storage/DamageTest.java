package dev.lockstep.raft.internal.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.raft.internal.io.RaftStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamageTest {

  private static final int MARK_BYTES = 16;

  private final MemoryFolder sound = new MemoryFolder();
  private final RaftStorage running = FileStorage.open(sound, 200);
  private final String expected;

  /**
   * Creates at least three segments and a snapshot, and leaves the storage open, as a crash would.
   */
  DamageTest() throws IOException {
    running.recover(new StorageModel());
    running.saveVote(2, "b");
    for (long index = 1; index <= 6; index++) {
      running.append(index, 2, "payload".getBytes(UTF_8));
      running.sync();
    }
    StorageModel.saveImage(running, 1);
    running.compact(1, 2, new byte[0], true);
    running.sync();
    expected = recovered(sound.copy());
    assertThat(NumberedFile.SEGMENT.numbers(sound)).hasSizeGreaterThanOrEqualTo(3);
  }

  @Test
  void a_flipped_bit_or_a_truncation_at_any_acknowledged_byte_is_detected() throws IOException {
    for (String name : sound.list()) {
      byte[] bytes = sound.bytes(name);
      int needed = isRedundant(name) ? 0 : bytes.length - (name.endsWith(".log") ? MARK_BYTES : 0);
      for (int at = 0; at < bytes.length; at++) {
        for (byte[] damaged : List.of(flipped(bytes, at), Arrays.copyOf(bytes, at))) {
          MemoryFolder folder = sound.copy();
          folder.put(name, damaged);
          if (at < needed) {
            assertThatThrownBy(() -> recovered(folder), "%s at %s", name, at)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(name);
            assertThat(folder.bytes(name)).isEqualTo(damaged);
          } else {
            assertThat(recovered(folder)).isEqualTo(expected);
          }
        }
      }
    }
  }

  @Test
  void any_missing_file_except_a_redundant_one_is_reported_by_name() throws IOException {
    for (String name : sound.list()) {
      MemoryFolder folder = sound.copy();
      folder.delete(name);
      if (isRedundant(name)) {
        assertThat(recovered(folder)).isEqualTo(expected);
      } else {
        assertThatThrownBy(() -> recovered(folder)).hasMessageContaining(name + " is missing");
      }
    }
  }

  @Test
  void without_the_watermark_the_mark_shows_damage_in_the_last_group() throws IOException {
    String last = NumberedFile.SEGMENT.name(NumberedFile.SEGMENT.numbers(sound).getLast());
    Watermark.NAMES.forEach(sound::remove);
    sound.put(last, flipped(sound.bytes(last), (int) sound.size(last) - MARK_BYTES - 1));

    assertThatThrownBy(() -> recovered(sound)).hasMessageContaining(last + " is damaged");
  }

  @Test
  void a_segment_under_another_name_is_rejected() throws IOException {
    sound.put(NumberedFile.SEGMENT.name(2), sound.bytes(NumberedFile.SEGMENT.name(1)));

    assertThatThrownBy(() -> recovered(sound)).hasMessageContaining("under another name");
  }

  @Test
  void an_old_manifest_is_rejected() throws IOException {
    new Manifest(0, 1, List.of(Manifest.read(sound).size(1))).write(sound);

    assertThatThrownBy(() -> recovered(sound)).hasMessageContaining("older than the log");
  }

  @Test
  void damage_that_a_read_finds_is_reported_with_the_last_entry_of_its_segment()
      throws IOException {
    String first = NumberedFile.SEGMENT.name(1);
    sound.put(first, new byte[(int) sound.size(first)]);

    List<Long> reported = new ArrayList<>();
    running.onDamage((damage, index) -> reported.add(index));

    assertThatThrownBy(() -> running.read(2)).hasMessageContaining(first + " is damaged");
    assertThat(reported).containsExactly(3L);
    assertThat(running.read(4)).asString(UTF_8).isEqualTo("payload");
  }

  private static boolean isRedundant(String name) {
    return Watermark.NAMES.contains(name) || name.equals(IdentityCopy.NAME);
  }

  private static String recovered(StorageFolder folder) throws IOException {
    return StorageModel.of(FileStorage.open(folder, 200)).toString();
  }

  private static byte[] flipped(byte[] bytes, int at) {
    byte[] copy = bytes.clone();
    copy[at] ^= (byte) (1 << (at % 8));
    return copy;
  }
}
