package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.Malformed;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.IdentityBlob;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The published examples of encryption, byte by byte. */
class EncryptionVectorsTest {

  private static final JsonNode VECTORS = read();

  static Stream<JsonNode> users() {
    return elements("users");
  }

  static Stream<JsonNode> identities() {
    return elements("identities");
  }

  static Stream<JsonNode> not_identities() {
    return elements("not_identities");
  }

  static Stream<JsonNode> messages() {
    return elements("messages");
  }

  static Stream<JsonNode> refused() {
    return elements("refused");
  }

  @ParameterizedTest
  @MethodSource("users")
  void keys_derive_from_the_secret(JsonNode user) {
    UserSecret secret = UserSecret.of(1, hex(user.get("secret")).toArray());

    assertThat(secret.inboxKey().publicKey()).isEqualTo(hex(user.get("public_key")));
  }

  @Test
  void each_epoch_derives_from_the_one_before() {
    UserSecret secret = UserSecret.of(1, hex(VECTORS.at("/users/0/secret")).toArray());
    for (JsonNode expected : VECTORS.get("next")) {
      secret = secret.next();
      assertThat(secret.epoch()).isEqualTo(expected.get("epoch").asLong());
      assertThat(Bytes.of(secret.bytes())).isEqualTo(hex(expected.get("secret")));
      assertThat(secret.inboxKey().publicKey()).isEqualTo(hex(expected.get("public_key")));
    }
  }

  @ParameterizedTest
  @MethodSource("identities")
  void identities_are_read_and_written(JsonNode vector) {
    IdentityBlob identity = IdentityBlob.parse(hex(vector.get("blob"))).orElseThrow();

    assertThat(identity.epoch()).isEqualTo(vector.get("epoch").asLong());
    assertThat(identity.key()).isEqualTo(hex(vector.get("public_key")));
    assertThat(InboxKey.isUsable(identity.key())).isTrue();
    assertThat(identity.encode()).isEqualTo(hex(vector.get("blob")));
  }

  @ParameterizedTest
  @MethodSource("not_identities")
  void an_identity_of_another_format_gets_no_encrypted_messages(JsonNode blob) {
    Optional<IdentityBlob> identity = IdentityBlob.parse(hex(blob));

    assertThat(identity.filter(it -> InboxKey.isUsable(it.key()))).isEmpty();
  }

  @Test
  void lengths_are_rounded_up() {
    for (JsonNode pair : VECTORS.get("pad")) {
      assertThat(PaddedContent.padded(pair.get(0).asInt())).isEqualTo(pair.get(1).asInt());
    }
  }

  @Test
  void both_users_of_a_dialog_compute_the_same_key() {
    for (JsonNode vector : VECTORS.get("pairs")) {
      Bytes from = hex(vector.get("from"));
      Bytes to = hex(vector.get("to"));
      MessageContext context = context(vector, true);
      for (Bytes end : List.of(from, to)) {
        MessageKey key = MessageKey.between(owner(end), from, to, context);
        assertThat(Bytes.of(key.bytes())).isEqualTo(hex(vector.get("secret")));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("messages")
  void messages_are_sealed_as_published(JsonNode vector) {
    MessageContext context = context(vector);
    InboxKey own = inboxKey(vector.get("from").asText());
    MessageKey key;
    KeySource source;
    switch (vector.get("how").asText()) {
      case "pair" -> {
        Bytes to = inboxKey(vector.get("to").asText()).publicKey();
        key = MessageKey.between(own, own.publicKey(), to, context);
        source = new KeySource.Pair(own.publicKey(), to);
      }
      case "keys" -> {
        Map<Address, Bytes> readers = new HashMap<>();
        vector
            .get("to")
            .forEach(
                name -> readers.put(address(name.asText()), inboxKey(name.asText()).publicKey()));
        key = MessageKey.of(hex(vector.get("secret")).toArray());
        source = KeySource.Slots.of(key, own, readers, context);
      }
      default -> {
        key = MessageKey.of(hex(vector.get("secret")).toArray());
        source = new KeySource.Earlier(vector.get("ts").asLong());
      }
    }

    Bytes sealed =
        SealedControl.seal(source, key, context, content(vector), hex(vector.get("salt")));
    assertThat(sealed).isEqualTo(hex(vector.get("control")));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void all_readers_open_the_published_messages(JsonNode vector) {
    MessageContext context = context(vector);
    SealedControl sealed = SealedControl.parse(hex(vector.get("control")), context);
    for (JsonNode reader : vector.get("readers")) {
      String name = reader.asText();
      MessageKey key =
          vector.get("how").asText().equals("again")
              ? MessageKey.of(hex(vector.get("secret")).toArray())
              : sealed.findKey(context, address(name), List.of(inboxKey(name))).orElseThrow();
      assertThat(sealed.open(key, context)).isEqualTo(content(vector));
    }
  }

  @Test
  void keys_that_were_given_open_an_earlier_message() {
    JsonNode given = VECTORS.at("/given/0");
    JsonNode earlier =
        messages()
            .filter(message -> message.get("name").equals(given.get("opens")))
            .findFirst()
            .orElseThrow();
    MessageContext context = context(earlier);
    SealedControl sealed = SealedControl.parse(hex(earlier.get("control")), context);
    String reader = given.get("reader").asText();

    assertThat(sealed.findKey(context, address(reader), List.of(inboxKey(reader)))).isEmpty();
    MessageKey key = MessageKey.of(hex(given.at("/secrets/0")).toArray());
    assertThat(sealed.open(key, context)).isEqualTo(content(earlier));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refused")
  void invalid_messages_cannot_be_opened(JsonNode vector) {
    MessageContext context = context(vector);
    String reader = vector.get("reader").asText();

    assertThatThrownBy(
            () -> {
              SealedControl sealed = SealedControl.parse(hex(vector.get("control")), context);
              Optional<MessageKey> key =
                  sealed.findKey(context, address(reader), List.of(inboxKey(reader)));
              sealed.open(key.orElseThrow(() -> new Malformed("no key")), context);
            })
        .isInstanceOf(Malformed.class);
  }

  @Test
  void key_requests_match_the_vectors() {
    for (JsonNode vector : VECTORS.get("requests")) {
      KeyRequest request =
          new KeyRequest(address("alice"), vector.get("from").asLong(), vector.get("to").asLong());
      assertThat(request.draft()).isEqualTo(Draft.control(3, hex(vector.get("control"))));
      assertThat(request(vector.get("control"))).contains(request);
    }
    for (JsonNode control : VECTORS.get("not_requests")) {
      assertThat(request(control)).isEmpty();
    }
  }

  private static Optional<KeyRequest> request(JsonNode control) {
    return Content.of(Draft.control(3, hex(control)), true) instanceof Content.AsksForKeys asks
        ? Optional.of(new KeyRequest(address("alice"), asks.fromMs(), asks.toMs()))
        : Optional.empty();
  }

  @Test
  void safety_numbers_are_those_published() {
    for (JsonNode vector : VECTORS.get("safety")) {
      Address[] people =
          StreamSupport.stream(vector.get("addresses").spliterator(), false)
              .map(address -> Address.parse("0x" + address.asText()))
              .toArray(Address[]::new);
      assertThat(SafetyNumber.of(people)).isEqualTo(vector.get("digits").asText());
    }
  }

  private static Draft content(JsonNode vector) {
    JsonNode inner = vector.get("inner");
    return new Draft(
        inner.get("text").asText(), inner.get("type").asInt(), hex(inner.get("control")));
  }

  private static MessageContext context(JsonNode vector) {
    return context(vector, vector.get("dialog").asBoolean());
  }

  private static MessageContext context(JsonNode vector, boolean isDialog) {
    return new MessageContext(
        Hash.parse(vector.get("chat").asText()),
        Address.parse("0x" + vector.get("author").asText()),
        isDialog);
  }

  private static Address address(String name) {
    return Address.parse("0x" + user("name", name).get("address").asText());
  }

  private static InboxKey inboxKey(String name) {
    return UserSecret.of(1, hex(user("name", name).get("secret")).toArray()).inboxKey();
  }

  private static InboxKey owner(Bytes publicKey) {
    return inboxKey(user("public_key", publicKey.toHex()).get("name").asText());
  }

  private static JsonNode user(String field, String value) {
    return users().filter(user -> user.get(field).asText().equals(value)).findFirst().orElseThrow();
  }

  private static Bytes hex(JsonNode node) {
    return Bytes.of(HexFormat.of().parseHex(node.asText()));
  }

  private static Stream<JsonNode> elements(String name) {
    return StreamSupport.stream(VECTORS.get(name).spliterator(), false);
  }

  private static JsonNode read() {
    try (InputStream in = EncryptionVectorsTest.class.getResourceAsStream("/vectors/e2ee.json")) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
