package dev.parley.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.MalformedException;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Membership.RoleChange;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.sync.Fingerprint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The published groups: their ops byte by byte, and what these lead to.
class GroupVectorsTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final JsonNode VECTORS = read();

  private final Signatures signatures = new Signatures(Secp256k1.load());

  static Stream<JsonNode> groups() {
    return elements(VECTORS.get("groups"));
  }

  static Stream<JsonNode> refused() {
    return elements(VECTORS.get("refused"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groups")
  void ops_are_encoded_hashed_and_signed_as_published(JsonNode group) {
    elements(group.get("ops"))
        .forEach(vector -> {
          MemberOp op = op(vector);
          SigningKey author = author(vector.get("author").asText());
          byte[] text = SigningString.ofRecord(op);
          assertThat(op.key()).hasToString(vector.get("op_id").asText());
          assertThat(op.digest()).hasToString(vector.get("digest").asText());
          assertThat(new String(text, StandardCharsets.UTF_8))
              .isEqualTo(vector.get("string_to_sign").asText());
          assertThat(author.sign(vector.get("sig_version").asInt(), text))
              .hasToString(vector.get("sig").asText());
          assertThat(signatures.verify(op)).isTrue();
          assertThat(String.format(Locale.ROOT, "%016x", Fingerprint.of(op)))
              .isEqualTo(vector.get("fingerprint").asText());
        });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groups")
  void ops_lead_to_the_published_group_in_any_order(JsonNode group) {
    List<MemberOp> ops = new ArrayList<>(elements(group.get("ops")).map(this::op).toList());
    JsonNode result = group.get("result");
    for (int seed = 0; seed < 5; seed++) {
      Collections.shuffle(ops, new Random(seed));
      GroupState state = GroupState.of(ofOneGroup(group, ops));
      assertThat(state.group())
          .isEqualTo(
              new Group(
                  ChatKind.of(group.get("kind").asInt()),
                  result.get("title").asText(),
                  false,
                  false));
      assertThat(state.heads()).extracting(Hash::toHex).isEqualTo(texts(result.get("heads")));
      assertThat(state.authorized())
          .extracting(Hash::toHex)
          .containsExactlyInAnyOrderElementsOf(texts(result.get("counts")));
      assertThat(members(state)).isEqualTo(members(result.get("members")));
      assertThat(standings(state)).isEqualTo(standings(result.get("standings")));
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refused")
  void malformed_ops_are_refused(JsonNode vector) {
    byte[] encoded = HEX.parseHex(vector.get("encoded").asText());
    assertThatThrownBy(() -> RecordCodec.decode(Domain.MEMBERS, encoded))
        .isInstanceOf(MalformedException.class);
  }

  private static List<MemberOp> ofOneGroup(JsonNode group, List<MemberOp> ops) {
    return ops.stream()
        .filter(op -> op.chat().toHex().equals(group.get("chat_id").asText()))
        .toList();
  }

  private MemberOp op(JsonNode vector) {
    byte[] encoded = HEX.parseHex(vector.get("encoded").asText());
    MemberOp op = (MemberOp) RecordCodec.decode(Domain.MEMBERS, encoded);
    assertThat(RecordCodec.encode(op)).isEqualTo(encoded);
    return op;
  }

  private static SigningKey author(String address) {
    return elements(VECTORS.get("users"))
        .filter(user -> user.get("address").asText().equals(address))
        .map(user -> SigningKey.of(HEX.parseHex(user.get("private").asText())))
        .findAny()
        .orElseThrow();
  }

  private static Map<String, String> members(GroupState state) {
    Map<String, String> members = new HashMap<>();
    state.users().entrySet().stream()
        .filter(user -> user.getValue().isMember())
        .forEach(user -> members.put(user.getKey().toString(), member(user.getValue())));
    return members;
  }

  private static String member(Membership membership) {
    return membership.role() + " since " + membership.since();
  }

  private static Map<String, String> members(JsonNode members) {
    Map<String, String> found = new HashMap<>();
    members.forEach(one ->
        found.put(
            one.get("address").asText(),
            one.get("role").asText() + " since " + one.get("since").asText()));
    return found;
  }

  private static Map<Address, List<RoleChange>> standings(GroupState state) {
    Map<Address, List<RoleChange>> standings = new HashMap<>();
    state.users().forEach((user, membership) -> standings.put(user, membership.roleChanges()));
    return standings;
  }

  private static Map<Address, List<RoleChange>> standings(JsonNode users) {
    Map<Address, List<RoleChange>> standings = new HashMap<>();
    for (Map.Entry<String, JsonNode> user : users.properties()) {
      standings.put(
          Address.parse(user.getKey()),
          elements(user.getValue()).map(GroupVectorsTest::standing).toList());
    }
    return standings;
  }

  private static RoleChange standing(JsonNode entry) {
    String role = entry.get(1).asText();
    return new RoleChange(
        entry.get(0).asLong(),
        role.equals("none") ? null : role.equals("admin") ? Role.ADMIN : Role.MEMBER);
  }

  private static List<String> texts(JsonNode array) {
    return elements(array).map(JsonNode::asText).toList();
  }

  private static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  private static JsonNode read() {
    try (InputStream in = GroupVectorsTest.class.getResourceAsStream("/vectors/groups.json")) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
