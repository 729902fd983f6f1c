package dev.parley.client.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.content.Attachment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An upload describes a video or a sound by its bytes, whatever its name says.
class PlayableTest {

  private static final Playable DOCUMENT = new Playable(0, 0, 0);
  private static final Playable SOUND = new Playable(0, 0, 1);
  private static final Playable VIDEO = new Playable(640, 360, 1);

  @Test
  void the_first_bytes_decide() {
    assertThat(Stream.of("ID3\4", "\377\373", "OggS", "RIFF....WAVE", "....ftypM4A "))
        .allSatisfy(head -> assertThat(described(bytes(head))).isEqualTo(SOUND));
    assertThat(Stream.of("\032E\337\243", "....ftypisom"))
        .allSatisfy(head -> assertThat(described(bytes(head))).isEqualTo(VIDEO));
    assertThat(Stream.of("text", "\377", "\377\376", "RIFF....AVI ", "....ftypheic", "....ftyp"))
        .allSatisfy(head -> assertThat(described(bytes(head))).isEqualTo(DOCUMENT));
  }

  @Test
  void an_mp4_on_disk_tells_its_size_and_duration_behind_its_data(@TempDir Path directory)
      throws IOException {
    byte[] data = box("mdat", new byte[2 * Slices.BYTES - 40]);
    byte[] movie = box("moov", movie(600, 1_500), track(0, 0, false), track(1920, 1080, false));
    Path path = Files.write(directory.resolve("a.bin"), join(brand("isom"), data, movie));

    assertThat(described(FileUpload.of(path))).isEqualTo(new Playable(1920, 1080, 2_500));
  }

  @Test
  void a_turned_video_is_upright_and_a_sound_has_no_size() {
    byte[] movie = box("moov", movie(1_000, 70), track(1920, 1080, true));

    assertThat(described(join(brand("mp42"), movie))).isEqualTo(new Playable(1080, 1920, 70));
    assertThat(described(join(brand("M4A "), movie))).isEqualTo(new Playable(0, 0, 70));
  }

  @Test
  void sizes_and_times_may_have_64_bits() {
    byte[] data = ByteBuffer.allocate(20).putInt(1).put(bytes("mdat")).putLong(20).array();
    ByteBuffer movie = ByteBuffer.allocate(112).put((byte) 1).putInt(20, 10).putLong(24, 35);
    ByteBuffer track = ByteBuffer.allocate(96).put((byte) 1);
    track.putInt(88, 4 << 16).putInt(92, 3 << 16);
    byte[] boxes = box("moov", box("mvhd", movie.array()), box("trak", box("tkhd", track.array())));

    assertThat(described(join(brand("isom"), data, boxes))).isEqualTo(new Playable(4, 3, 3_500));
  }

  @Test
  void a_duration_that_is_missing_or_too_long_is_unknown() {
    assertThat(Stream.of(movie(0, 5), movie(600, 0), movie(90_000, -1), movie(1, 1 << 30)))
        .allSatisfy(
            one -> assertThat(described(join(brand("isom"), box("moov", one)))).isEqualTo(VIDEO));
  }

  @Test
  void the_search_ends_after_many_boxes() {
    byte[] free = bytes("\0\0\0\10free".repeat(300));

    assertThat(described(join(brand("isom"), free, box("moov", movie(1, 1))))).isEqualTo(VIDEO);
  }

  @Test
  void a_damaged_mp4_is_still_a_video() {
    byte[] whole = join(brand("isom"), box("moov", movie(600, 1_500), track(4, 3, false)));
    for (int at = 12; at < whole.length; at++) {
      assertThat(described(Arrays.copyOf(whole, at))).isEqualTo(VIDEO);
      for (int wrong : new int[] {0, 1, 0xff}) {
        byte[] changed = whole.clone();
        changed[at] = (byte) wrong;
        Playable it = described(changed);
        assertThat(Math.min(Math.min(it.width(), it.height()), it.milliseconds())).isPositive();
      }
    }
  }

  private static Playable described(byte[] content) {
    return described(FileUpload.of("a.mp3", content));
  }

  private static Playable described(FileUpload upload) {
    Attachment file = upload.file();
    return new Playable(file.width(), file.height(), file.milliseconds());
  }

  private static byte[] brand(String brand) {
    return box("ftyp", bytes(brand));
  }

  private static byte[] movie(int perSecond, int ticks) {
    return box("mvhd", ByteBuffer.allocate(100).putInt(12, perSecond).putInt(16, ticks).array());
  }

  private static byte[] track(int width, int height, boolean isTurned) {
    ByteBuffer header = ByteBuffer.allocate(84).putInt(isTurned ? 44 : 40, 1 << 16);
    return box(
        "trak", box("tkhd", header.putInt(76, width << 16).putInt(80, height << 16).array()));
  }

  private static byte[] box(String type, byte[]... parts) {
    byte[] body = join(parts);
    return join(ByteBuffer.allocate(4).putInt(8 + body.length).array(), bytes(type), body);
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }
}
