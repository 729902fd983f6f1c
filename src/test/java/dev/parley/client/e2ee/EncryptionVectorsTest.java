package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.MalformedException;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.http.JsonTrees;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMExtractor;
import org.bouncycastle.pqc.crypto.xwing.XWingPrivateKeyParameters;
import org.junit.jupiter.api.Test;

/// The published examples of encryption, byte by byte.
class EncryptionVectorsTest {

  private static final JsonNode VECTORS = read("e2ee");

  @Test
  void the_published_vectors_of_x_wing_and_hpke_hold() throws InvalidCipherTextException {
    JsonNode wing = read("hpke").get("x_wing");
    JsonNode hpke = read("hpke").get("hpke");
    AsymmetricCipherKeyPair first = Box.keyPair(hex(wing.get("sk")).view());
    AsymmetricCipherKeyPair second = Box.keyPair(hex(hpke.get("skRm")).view());

    assertThat(Box.publicKey(first)).isEqualTo(hex(wing.get("pk")));
    assertThat(
            new XWingKEMExtractor((XWingPrivateKeyParameters) first.getPrivate())
                .extractSecret(hex(wing.get("ct")).view()))
        .isEqualTo(hex(wing.get("ss")).view());
    assertThat(Box.publicKey(second)).isEqualTo(hex(hpke.get("pkRm")));
    assertThat(
            Box.hpke()
                .setupBaseR(hex(hpke.get("enc")).view(), second, hex(hpke.get("info")).view())
                .open(hex(hpke.get("aad")).view(), hex(hpke.get("ct")).view()))
        .isEqualTo(hex(hpke.get("pt")).view());
  }

  @Test
  void keys_derive_from_the_secret() {
    for (JsonNode user : all("users")) {
      UserSecret secret = UserSecret.of(hex(user.get("secret")).view());
      assertThat(secret.publicKey()).isEqualTo(hex(user.get("public_key")));
      assertThat(secret.ownChatKey().bytes()).isEqualTo(hex(user.get("self_key")));
    }
  }

  @Test
  void identities_give_their_name_and_only_a_usable_key() {
    for (JsonNode vector : all("identities")) {
      IdentityBlob identity = IdentityBlob.parse(hex(vector.get("blob"))).orElseThrow();
      assertThat(identity.name().orElse("")).isEqualTo(vector.get("user_name").asText());
      assertThat(identity.key())
          .isEqualTo(
              Optional.ofNullable(vector.get("key_of"))
                  .map(name -> secret("name", name.asText()).publicKey()));
    }
    assertThat(all("not_identities")).allMatch(blob -> IdentityBlob.parse(hex(blob)).isEmpty());
    assertThat(all("refused_public_keys"))
        .allMatch(one -> Box.seal(hex(one.get("public_key")), Bytes.EMPTY, new byte[1]).isEmpty());
  }

  @Test
  void lengths_are_rounded_up() {
    assertThat(all("pad"))
        .allMatch(pair -> PaddedContent.padded(pair.get(0).asInt()) == pair.get(1).asInt());
  }

  @Test
  void removals_readers_and_states_follow_from_the_ops() {
    for (JsonNode vector : all("groups")) {
      Hash chat = hash((vector.has("group_id") ? vector : VECTORS).get("group_id"));
      List<MemberOp> ops = ops(vector.get("ops"), chat);
      List<MemberOp> roster = ops(vector.get("roster"), hash(VECTORS.get("roster_id")));

      Audience audience =
          Audience.ofGroup(chat, ops, GroupState.of(ops), Roster.of(roster, GroupState.of(roster)));

      assertThat(
              List.of(
                  audience.removals(),
                  List.copyOf(audience.readers()),
                  audience.state(),
                  audience.sharedState()))
          .as(vector.get("name").asText())
          .containsExactly(
              list(vector.get("marks"), EncryptionVectorsTest::hash),
              list(vector.get("readers"), EncryptionVectorsTest::address),
              hash(vector.get("state")),
              hash(vector.get("shared_state")));
    }
    for (JsonNode vector : all("dialogs")) {
      Map<Address, Bytes> keys = new HashMap<>();
      vector
          .get("users")
          .forEach(name ->
              keys.put(
                  address(user("name", name.asText()).get("address")),
                  secret("name", name.asText()).publicKey()));
      List<Address> users = List.copyOf(keys.keySet());
      assertThat(Audience.ofDialog(users.get(0), users.get(1), keys, Roster.NONE).state())
          .isEqualTo(hash(vector.get("state")));
    }
  }

  private static List<MemberOp> ops(JsonNode names, Hash chat) {
    return list(
        names,
        name -> {
          JsonNode op = VECTORS.get("ops").get(name.asText());
          JsonObject listed =
              new JsonObject(op.toString())
                  .put("hlc", op.get("hlc").asText())
                  .put("origin", NodeId.ofPublicKey(Arrays.copyOf(new byte[] {2}, 33)).toString())
                  .put("sig", Signed.UNSIGNED.toHex())
                  .put("sig_version", SigningString.PLAIN);
          return ApiJson.readOp(JsonTrees.fields(listed), chat);
        });
  }

  @Test
  void messages_are_sealed_and_opened_as_published() {
    for (JsonNode vector : all("keys")) {
      assertThat(key(vector))
          .returns(hash(vector.get("state")), ChatKey::state)
          .returns(vector.get("made").asLong(), ChatKey::createdMs)
          .returns(vector.get("shared").asBoolean(), ChatKey::isShared)
          .returns(hash(vector.get("id")), key -> key.id(hash(vector.get("chat"))));
    }
    for (JsonNode vector : all("messages")) {
      assertThat(
              SealedControl.seal(
                  key(vector),
                  hash(vector.get("chat")),
                  address(vector.get("author")),
                  content(vector),
                  hex(vector.get("salt"))))
          .isEqualTo(hex(vector.get("control")));
      assertThat(open(vector)).isEqualTo(content(vector));
    }
    for (JsonNode vector : all("refused")) {
      assertThatThrownBy(() -> open(vector), vector.get("name").asText())
          .isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void a_reader_shows_what_the_vectors_say() {
    JsonNode dialog = VECTORS.get("readings");
    for (JsonNode vector : dialog.get("cases")) {
      Message record =
          Message.dialog(
              address(dialog.get("peer")),
              vector.get("msg_type").asInt(),
              vector.get("text").asText(),
              hex(vector.get("control")),
              RecordFactory.signed(address(dialog.get("author")), 1));

      ReadMessage read =
          MessageReader.open(record, _ -> Optional.of(key(dialog)), Protection.Reason.WAITING);

      assertThat(List.of(resultOf(read.protection()), read.message().text()))
          .as(vector.get("name").asText())
          .containsExactly(vector.get("result").asText(), vector.path("shown").asText());
    }
  }

  private static String resultOf(Protection protection) {
    return switch (protection) {
      case Protection.None _ -> "plain";
      case Protection.Encrypted _ -> "decrypted";
      case Protection.Unreadable(Protection.Reason reason) ->
          switch (reason) {
            case DAMAGED -> "damaged";
            case NEWER -> "newer_version";
            case NO_KEY -> "unavailable";
            case WAITING -> "waiting";
          };
    };
  }

  private static Draft open(JsonNode vector) {
    return SealedControl.parse(hex(vector.get("control")))
        .orElseThrow(() -> new MalformedException("not parsed"))
        .open(key(vector), hash(vector.get("chat")), address(vector.get("author")));
  }

  @Test
  void grants_give_each_reader_the_keys_and_malformed_ones_give_none() {
    for (JsonNode vector : all("grants")) {
      for (JsonNode reader : vector.get("to")) {
        KeyGrant grant = grant(vector, user("address", reader.asText())).orElseThrow();
        assertThat(grant.seen()).isEqualTo(list(vector.get("seen"), EncryptionVectorsTest::hash));
        assertThat(grant.keys())
            .extracting(ChatKey::bytes)
            .isEqualTo(list(vector.get("keys"), EncryptionVectorsTest::hex));
      }
    }
    for (JsonNode vector : all("refused_grants")) {
      assertThat(
              grant(vector, user("name", vector.get("reader").asText()))
                  .map(KeyGrant::keys)
                  .orElse(List.of()))
          .as(vector.get("name").asText())
          .isEmpty();
    }
  }

  private static Optional<KeyGrant> grant(JsonNode vector, JsonNode reader) {
    Draft message =
        Drafts.withDirective(
            Draft.control(KeyGrant.TYPE, hex(vector.get("control"))),
            Directive.to(list(vector.get("to"), EncryptionVectorsTest::address)));
    return KeyGrant.open(
        hash(vector.get("chat")),
        address(vector.get("author")),
        message,
        address(reader.get("address")),
        UserSecret.of(hex(reader.get("secret")).view()));
  }

  @Test
  void key_requests_match_the_vectors() {
    for (JsonNode vector : all("requests")) {
      KeyRequest request =
          new KeyRequest(
              vector.get("answers").asInt(), list(vector.get("ids"), EncryptionVectorsTest::hash));
      assertThat(request.toDraft()).isEqualTo(Draft.control(18, hex(vector.get("control"))));
      assertThat(KeyRequest.of(request.toDraft())).contains(request);
    }
    assertThat(all("not_requests"))
        .allMatch(control -> KeyRequest.of(Draft.control(18, hex(control))).isEmpty());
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
    return Draft.of(
        inner.get("text").asText(), inner.get("type").asInt(), hex(inner.get("control")));
  }

  private static ChatKey key(JsonNode vector) {
    return ChatKey.parse(hex(vector.get("key"))).orElseThrow();
  }

  private static Address address(JsonNode hex) {
    return Address.of(hex(hex).view());
  }

  private static Hash hash(JsonNode hex) {
    return Hash.parse(hex.asText());
  }

  private static UserSecret secret(String field, String value) {
    return UserSecret.of(hex(user(field, value).get("secret")).view());
  }

  private static JsonNode user(String field, String value) {
    return all("users").stream()
        .filter(user -> user.get(field).asText().equals(value))
        .findFirst()
        .orElseThrow();
  }

  private static Bytes hex(JsonNode node) {
    return Bytes.of(HexFormat.of().parseHex(node.asText()));
  }

  private static List<JsonNode> all(String name) {
    assertThat(VECTORS.get(name)).isNotEmpty();
    return list(VECTORS.get(name), one -> one);
  }

  private static <T> List<T> list(JsonNode array, Function<JsonNode, T> read) {
    return StreamSupport.stream(array.spliterator(), false).map(read).toList();
  }

  private static JsonNode read(String name) {
    try (InputStream in =
        EncryptionVectorsTest.class.getResourceAsStream("/vectors/" + name + ".json")) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
