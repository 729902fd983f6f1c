package dev.parley.client.media;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PictureMetadataTest {

  private static final String SECRET = "taken at 53.54 N, 9.98 E";
  private static final byte[] TEXT = SECRET.getBytes(StandardCharsets.US_ASCII);

  private static byte[] picture(String format) throws IOException {
    BufferedImage image = new BufferedImage(64, 48, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    graphics.setColor(Color.ORANGE);
    graphics.fillOval(5, 5, 50, 30);
    graphics.dispose();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(ImageIO.write(image, format, out)).isTrue();
    return out.toByteArray();
  }

  /// Puts something between the beginning and the rest.
  private static byte[] insert(byte[] file, int at, byte[]... added) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(file, 0, at);
    for (byte[] one : added) {
      out.writeBytes(one);
    }
    out.write(file, at, file.length - at);
    return out.toByteArray();
  }

  private static byte[] segment(int marker, byte[] content) {
    return ByteBuffer.allocate(4 + content.length)
        .put((byte) 0xff)
        .put((byte) marker)
        .putShort((short) (2 + content.length))
        .put(content)
        .array();
  }

  private static byte[] exif(int orientation) {
    String head = "457869660000" + "49492a0008000000" + "0100" + "1201" + "0300" + "01000000";
    byte[] start =
        HexFormat.of()
            .parseHex(head + String.format(Locale.ROOT, "%02x000000", orientation) + "00000000");
    return ByteBuffer.allocate(start.length + TEXT.length).put(start).put(TEXT).array();
  }

  private static void assertSamePixels(byte[] one, byte[] other) throws IOException {
    BufferedImage a = ImageIO.read(new ByteArrayInputStream(one));
    BufferedImage b = ImageIO.read(new ByteArrayInputStream(other));
    assertThat(b.getRGB(0, 0, 64, 48, null, 0, 64)).isEqualTo(a.getRGB(0, 0, 64, 48, null, 0, 64));
  }

  private static String text(byte[] file) {
    return new String(file, StandardCharsets.ISO_8859_1);
  }

  @Test
  void a_photo_loses_its_location_and_keeps_its_pixels() throws IOException {
    byte[] photo = picture("jpeg");
    byte[] behind = insert(photo, photo.length, TEXT);
    byte[] whole =
        insert(behind, 2, segment(0xe1, exif(1)), segment(0xed, TEXT), segment(0xfe, TEXT));
    byte[] clean = PictureMetadata.remove(whole);
    assertThat(text(clean)).doesNotContain(SECRET).doesNotContain("Exif");
    assertSamePixels(photo, clean);
    assertThat(PictureMetadata.remove(clean)).isEqualTo(clean);
  }

  @Test
  void a_photo_keeps_its_orientation() throws IOException {
    byte[] clean = PictureMetadata.remove(insert(picture("jpeg"), 2, segment(0xe1, exif(6))));
    assertThat(text(clean)).doesNotContain(SECRET).contains("Exif");
    assertThat(HexFormat.of().formatHex(clean)).contains("01120003000000010006");
    assertThat(PictureMetadata.remove(clean)).isEqualTo(clean);
  }

  @Test
  void drawings_lose_their_texts_and_keep_their_pixels() throws IOException {
    byte[] png = picture("png");
    byte[] chunk =
        ByteBuffer.allocate(12 + TEXT.length)
            .putInt(TEXT.length)
            .put("tEXt".getBytes(StandardCharsets.US_ASCII))
            .put(TEXT)
            .array();
    byte[] clean = PictureMetadata.remove(insert(insert(png, png.length, TEXT), 33, chunk));
    assertThat(clean).isEqualTo(PictureMetadata.remove(png));
    assertThat(text(clean)).doesNotContain(SECRET);
    assertSamePixels(png, clean);
  }

  @Test
  void an_animation_loses_its_comments_and_keeps_looping() throws IOException {
    byte[] gif = picture("gif");
    byte[] comment = insert(new byte[] {0x21, (byte) 0xfe, (byte) TEXT.length, 0}, 3, TEXT);
    byte[] repetition =
        insert(
            HexFormat.of().parseHex("21ff0b" + "0301000000"),
            3,
            "NETSCAPE2.0".getBytes(StandardCharsets.US_ASCII));
    byte[] clean = PictureMetadata.remove(insert(gif, GifBlock.first(gif), comment, repetition));
    assertThat(text(clean)).doesNotContain(SECRET).contains("NETSCAPE2.0");
    assertSamePixels(gif, clean);
  }

  @Test
  void a_webp_loses_its_metadata() {
    String frame = "56503820" + "02000000" + "aabb";
    String head = "56503858" + "0a000000" + "0c0000003f00002f0000";
    String exif = "45584946" + "03000000" + "61626300";
    byte[] clean =
        PictureMetadata.remove(
            HexFormat.of().parseHex("52494646" + "2c000000" + "57454250" + head + exif + frame));
    assertThat(HexFormat.of().formatHex(clean))
        .isEqualTo(
            "52494646"
                + "20000000"
                + "57454250"
                + head.replace("0c0000003f", "000000003f")
                + frame);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jpeg", "png", "gif"})
  void a_file_truncated_anywhere_causes_no_exception(String format) throws IOException {
    byte[] picture = picture(format);
    for (int length = 0; length < picture.length; length++) {
      byte[] cut = Arrays.copyOf(picture, length);
      assertThat(PictureMetadata.remove(cut)).hasSizeLessThanOrEqualTo(length + 2);
      Picture.of(cut);
    }
  }

  @Test
  void other_files_stay_as_they_are() {
    assertThat(PictureMetadata.remove(TEXT)).isSameAs(TEXT);
  }
}
