package dev.parley.client.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.MalformedException;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.content.Content;
import dev.parley.client.media.Picture;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The published examples of files, byte by byte.
class FileVectorsTest {

  private static final JsonNode VECTORS = read();
  private static final PieceCipher CIPHER =
      new PieceCipher(
          hex(VECTORS.get("key")),
          Hash.parse(VECTORS.get("chat").asText()),
          Address.parse("0x" + VECTORS.get("author").asText()));

  static Stream<JsonNode> files() {
    return elements("files");
  }

  static Stream<JsonNode> pictures() {
    return elements("pictures");
  }

  @ParameterizedTest
  @MethodSource("files")
  void a_file_is_described_and_sealed(JsonNode vector) throws IOException {
    byte[] content = new byte[vector.get("size").asInt()];
    for (int i = 0; i < content.length; i++) {
      content[i] = (byte) (7 * i + (i >> 8));
    }
    Attachment file =
        new AttachmentImpl(
            CIPHER.key(),
            Hash.parse(vector.get("file_id").asText()),
            content.length,
            vector.get("width").asInt(),
            vector.get("height").asInt(),
            vector.get("milliseconds").asLong(),
            hex(vector.get("preview")),
            vector.get("name").asText());
    assertThat(AttachmentImpl.in(hex(vector.get("control")))).containsExactly(file);
    assertThat(AttachmentImpl.toControl(file)).isEqualTo(hex(vector.get("control")));
    assertThat(Pieces.sizeFor(content.length)).isEqualTo(vector.get("record_size").asLong());
    ByteBuffer list = ByteBuffer.allocate(Slices.count(content.length) * Hash.LENGTH);
    for (int i = 0; list.hasRemaining(); i++) {
      byte[] slice = Slices.of(content).read(i);
      byte[] piece = CIPHER.seal(i, slice);
      JsonNode expected = vector.get("pieces").get(i);
      assertThat(piece.length).isEqualTo(expected.get("bytes").asInt());
      assertThat(Bytes.of(Blake3.hash(piece))).isEqualTo(hex(expected.get("id")));
      assertThat(CIPHER.open(i, piece, slice.length)).isEqualTo(slice);
      list.put(Blake3.hash(piece));
    }
    assertThat(new PieceList(list.array()).fileId()).isEqualTo(file.id());
  }

  @Test
  void an_album_has_the_valid_ones_of_its_first_32_items() {
    for (JsonNode vector : VECTORS.get("albums")) {
      List<String> names = new ArrayList<>();
      vector.get("names").forEach(name -> names.add(name.asText()));
      assertThat(AttachmentImpl.in(hex(vector.get("control"))))
          .as(vector.get("name").asText())
          .map(Attachment::name)
          .isEqualTo(names);
    }
  }

  @Test
  void a_file_has_the_thumbnail_of_the_first_valid_item_that_names_it() {
    for (JsonNode vector : VECTORS.get("thumbnails")) {
      List<Attachment> expected = new ArrayList<>();
      vector.get("thumbnails").forEach(it -> expected.add(it.isNull() ? null : thumbnail(it)));
      assertThat(AttachmentImpl.in(hex(vector.get("control"))))
          .as(vector.get("name").asText())
          .map(Attachment::thumbnail)
          .isEqualTo(expected);
    }
    Bytes control = hex(VECTORS.get("thumbnails").get(0).get("control"));
    assertThat(Content.Text.of("").withFiles(AttachmentImpl.in(control)).toDraft().control())
        .isEqualTo(control);
  }

  private static Attachment thumbnail(JsonNode vector) {
    Hash id = Hash.parse(vector.get("file_id").asText());
    return new AttachmentImpl(
        hex(vector.get("key")), id, vector.get("size").asInt(), 0, 0, 0, Bytes.EMPTY, "");
  }

  @Test
  void an_invalid_description_gives_no_file() {
    for (JsonNode vector : VECTORS.get("not_files")) {
      assertThat(AttachmentImpl.in(hex(vector.get(1)))).as(vector.get(0).asText()).isEmpty();
    }
  }

  @Test
  void foreign_and_altered_pieces_do_not_open() {
    assertThat(VECTORS.get("refused_pieces")).isNotEmpty();
    for (JsonNode vector : VECTORS.get("refused_pieces")) {
      assertThatThrownBy(() -> CIPHER.open(0, hex(vector.get(1)).view(), 5), vector.get(0).asText())
          .isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void paths_and_hidden_or_bidi_characters_are_removed_from_names() {
    for (JsonNode vector : VECTORS.get("names")) {
      assertThat(AttachmentImpl.clean(vector.get(0).asText())).isEqualTo(vector.get(1).asText());
    }
  }

  @ParameterizedTest
  @MethodSource("pictures")
  void picture_type_and_size_are_read_from_the_first_bytes(JsonNode vector) {
    String found =
        Picture.of(hex(vector.get("bytes")).toArray())
            .map(it ->
                String.format(
                    Locale.ROOT,
                    "image/%s %d %d",
                    it.format().name().toLowerCase(Locale.ROOT),
                    it.width(),
                    it.height()))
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
