package dev.parley.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.node.http.api.MessageBody;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DirectiveTest {

  static Stream<JsonObject> vectors() throws IOException {
    String text = Files.readString(Path.of("src/test/resources/vectors/e2ee.json"));
    return new JsonObject(text).getJsonArray("directives").stream().map(JsonObject.class::cast);
  }

  @ParameterizedTest
  @MethodSource("vectors")
  void a_message_has_the_content_and_the_id_of_its_vector(JsonObject vector) {
    Signed signed =
        RecordFactory.signed(Address.parse(vector.getString("author")), vector.getLong("ts"));
    JsonObject request = vector.copy();
    request.fieldNames().retainAll(List.of("to", "erases", "until"));

    Message message =
        Message.dialog(
            Address.parse(vector.getString("peer")),
            vector.getInteger("msg_type"),
            vector.getString("text"),
            Bytes.of(HexFormat.of().parseHex(vector.getString("control"))),
            directive(request),
            signed);

    byte[] content = HexFormat.of().parseHex(vector.getString("content"));
    assertThat(message.digest()).isEqualTo(Hash.of(Blake3.hash(content)));
    assertThat(message.key().toHex()).isEqualTo(vector.getString("msg_id"));
  }

  static Stream<JsonObject> malformed() {
    List<String> ids =
        Stream.generate(new RandomRecords(1)::hash).limit(17).sorted().map(Hash::toHex).toList();
    List<String> users = List.of(RecordFactory.user(1).toString());
    return Stream.of(
        JsonObject.of("erases", ids),
        JsonObject.of("erases", List.of(ids.get(1), ids.get(0))),
        JsonObject.of("erases", List.of(ids.get(0), ids.get(0))),
        JsonObject.of("to", List.of()),
        JsonObject.of("to", users, "erases", ids.subList(0, 1)),
        JsonObject.of("erases", ids.subList(0, 1), "until", 1),
        JsonObject.of("until", 0),
        JsonObject.of("until", 1L << 47));
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void a_malformed_directive_is_refused(JsonObject request) {
    assertThatThrownBy(() -> directive(request))
        .isInstanceOfAny(MalformedException.class, HttpError.class);
  }

  @Test
  void to_is_encoded_before_until() {
    Directive both = directive(JsonObject.of("until", 5, "to", List.of("0x" + "ab".repeat(20))));

    assertThat(HexFormat.of().formatHex(both.encode()))
        .isEqualTo("0101" + "ab".repeat(20) + "030000000000000005");
    assertThat(Directive.decode(both.encode())).isEqualTo(both);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"01", "0100", "01ff", "0300", "030000000000000000", "03000000000000000501", "04"})
  void a_malformed_encoding_is_refused(String hex) {
    assertThatThrownBy(() -> Directive.decode(HexFormat.of().parseHex(hex)))
        .isInstanceOf(MalformedException.class);
  }

  private static Directive directive(JsonObject request) {
    byte[] body = request.put("text", "").encode().getBytes(StandardCharsets.UTF_8);
    return MessageBody.ofMessage(body).directive();
  }
}
