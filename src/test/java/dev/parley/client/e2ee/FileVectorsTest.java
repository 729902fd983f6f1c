package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.client.Attachment;
import dev.parley.client.media.Picture;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The published examples of files, byte by byte. */
class FileVectorsTest {

  private static final JsonNode VECTORS = read();
  private static final MessageKey KEY = MessageKey.of(hex(VECTORS.get("key")).toArray());
  private static final MessageContext CONTEXT =
      new MessageContext(
          Hash.parse(VECTORS.get("chat").asText()),
          Address.parse("0x" + VECTORS.get("author").asText()),
          true);

  static Stream<JsonNode> files() {
    return elements("files");
  }

  static Stream<JsonNode> pictures() {
    return elements("pictures");
  }

  @ParameterizedTest
  @MethodSource("files")
  void a_file_is_described_and_sealed(JsonNode vector) {
    byte[] content = new byte[vector.get("size").asInt()];
    for (int i = 0; i < content.length; i++) {
      content[i] = (byte) (7 * i + (i >> 8));
    }
    Attachment file = Attachment.in(hex(vector.get("control"))).orElseThrow();
    assertThat(file)
        .isEqualTo(
            new Attachment(
                Bytes.of(KEY.bytes()),
                FileUpload.sha256(content),
                content.length,
                vector.get("ts").asLong(),
                vector.get("width").asInt(),
                vector.get("height").asInt(),
                vector.get("name").asText()));
    assertThat(file.toControl()).isEqualTo(hex(vector.get("control")));
    assertThat(file.parts()).isEqualTo(vector.get("parts").size());
    for (int i = 0; i < file.parts(); i++) {
      Bytes part = FilePart.seal(KEY, CONTEXT, content, i);
      JsonNode expected = vector.get("parts").get(i);
      assertThat(part.length()).isEqualTo(expected.get("bytes").asInt());
      assertThat(FileUpload.sha256(part.view()).toHex()).isEqualTo(expected.get("sha256").asText());
      byte[] opened = FilePart.open(KEY, CONTEXT, part).orElseThrow().content();
      int start = i * FilePart.BYTES;
      int length = Math.min(FilePart.BYTES, content.length - start);
      assertThat(Arrays.copyOf(opened, length))
          .isEqualTo(Arrays.copyOfRange(content, start, start + length));
    }
  }

  @Test
  void an_invalid_description_gives_no_file() {
    for (JsonNode vector : VECTORS.get("not_files")) {
      assertThat(Attachment.in(hex(vector.get(1)))).as(vector.get(0).asText()).isEmpty();
    }
  }

  @Test
  void foreign_and_altered_parts_do_not_open() {
    for (JsonNode vector : VECTORS.get("refused_parts")) {
      assertThat(FilePart.open(KEY, CONTEXT, hex(vector.get(1))))
          .as(vector.get(0).asText())
          .isEmpty();
    }
  }

  @Test
  void paths_and_hidden_or_bidi_characters_are_removed_from_names() {
    for (JsonNode vector : VECTORS.get("names")) {
      assertThat(Attachment.clean(vector.get(0).asText())).isEqualTo(vector.get(1).asText());
    }
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void picture_type_and_size_are_read_from_the_first_bytes(JsonNode vector) {
    String found =
        Picture.of(hex(vector.get("bytes")).toArray())
            .map(
                it ->
                    "image/%s %d %d"
                        .formatted(
                            it.format().name().toLowerCase(Locale.ROOT), it.width(), it.height()))
            .orElse("none");
    String expected =
        vector.has("type")
            ? vector.get("type").asText() + " " + vector.get("width") + " " + vector.get("height")
            : "none";
    assertThat(found).as(vector.get("name").asText()).isEqualTo(expected);
  }

  private static Stream<JsonNode> elements(String name) {
    return StreamSupport.stream(VECTORS.get(name).spliterator(), false);
  }

  private static Bytes hex(JsonNode text) {
    return Bytes.of(HexFormat.of().parseHex(text.asText()));
  }

  private static JsonNode read() {
    try (InputStream in = FileVectorsTest.class.getResourceAsStream("/vectors/files.json")) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
