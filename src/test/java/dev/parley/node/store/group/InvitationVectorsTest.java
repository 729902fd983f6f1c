package dev.parley.node.store.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.base.MalformedException;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Invitation;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The published histories with links and nodes, and the published link.
class InvitationVectorsTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final JsonNode VECTORS = read();

  @TempDir Path directory;

  static Stream<Named<JsonNode>> groups() {
    return VECTORS.get("groups").valueStream().map(one -> Named.of(one.get("name").asText(), one));
  }

  static Stream<Named<JsonNode>> refused() {
    return VECTORS.get("refused").valueStream().map(one -> Named.of(one.get("name").asText(), one));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groups")
  void ops_lead_to_the_published_group_in_any_order(JsonNode group) {
    List<MemberOp> ops =
        new ArrayList<>(group.get("ops").valueStream().map(InvitationVectorsTest::op).toList());
    JsonNode result = group.get("result");
    GroupState state = GroupState.of(ops);
    assertThat(state.group().title()).isEqualTo(result.get("title").asText());
    assertSame(state.heads().stream(), result.get("heads"));
    assertSame(state.authorized().stream(), result.get("counts"));
    for (Role role : Role.values()) {
      assertSame(having(state, role), result.get("roles").get(role.toString()));
    }
    for (int seed = 0; seed < 2; seed++) {
      StoreOptions options =
          StoreOptions.at(directory.resolve("store" + seed)).withNetwork(ops.getFirst().chat());
      try (TestStore store = new TestStore(options, VECTORS.get("now").asLong())) {
        ops.forEach(store::replica);
        assertRows(store, ops, state, result);
      }
      Collections.shuffle(ops, new Random(seed));
    }
  }

  private static void assertRows(
      TestStore store, List<MemberOp> ops, GroupState state, JsonNode result) {
    Hash chat = ops.getFirst().chat();
    GroupRows rows = new GroupRows(store.database);
    Invitations invitations = new Invitations(rows, store.roster, () -> store.nowMs);
    assertThat(store.verify()).isEmpty();
    assertSame(
        ops.stream().map(MemberOp::key).filter(id -> rows.opPosition(chat, id) == null),
        result.get("unlisted"));
    assertSame(
        state.limited().values().stream()
            .filter(add ->
                add.role() == Role.INVITATION
                    && invitations.state(chat, add) == Invitation.State.LIVE)
            .map(LimitedAdd::key),
        result.get("live"));
    assertSame(
        new RosterRows(store.database).purges().stream().map(MemberOp::key), result.get("purges"));
    Terms settings = Terms.NONE;
    // A vector may also set a term that has no meaning here.
    for (Term term : NetworkSettings.TERMS) {
      JsonNode value = result.get("settings").get(term.name().toLowerCase(Locale.ROOT));
      settings = value == null ? settings : settings.with(term, value.asLong());
    }
    assertThat(store.roster.current().settings())
        .isEqualTo(NetworkSettings.DEFAULTS.with(settings));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refused")
  void malformed_ops_are_refused(JsonNode vector) {
    byte[] encoded = HEX.parseHex(vector.get("encoded").asText());
    assertThatThrownBy(() -> RecordCodec.decode(Domain.MEMBERS, encoded))
        .isInstanceOf(MalformedException.class);
  }

  @Test
  void the_published_link_has_the_published_key() {
    JsonNode vector = VECTORS.get("link");
    JoinLink link = JoinLink.parse(vector.get("url").asText());
    assertThat(link.form()).isEqualTo(JoinLink.Form.GROUP);
    assertThat(link.lead().toHex()).isEqualTo(vector.get("lead").asText());
    assertThat(link.key().address()).hasToString(vector.get("address").asText());
    assertThat(link.url()).isEqualTo(vector.get("url").asText());
    assertThat(link.toString()).doesNotContain(vector.get("code").asText());
  }

  @ParameterizedTest
  @ValueSource(strings = {"&club=A5Wq", "&group=7a28", "&ask=Ada+%C3%96z"})
  void parameters_after_the_code_are_ignored(String parameters) {
    String url = VECTORS.get("link").get("url").asText();
    assertThat(JoinLink.parse(url + parameters).url()).isEqualTo(url);
  }

  @Test
  void a_link_without_a_code_says_how_to_join_its_listed_group() {
    assertThatThrownBy(() -> JoinLink.parse("https://a.example/#join=&group=7a28&ask=Ada"))
        .hasMessageContaining("by its title or id");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://a.example/",
        "https://a.example/#join=",
        "https://a.example/#join=AtfRWcJx7In",
        "ftp://a.example/#join=AtfRWcJx7In-kZOZDoHlR7l6KJLl09ENUB13erYD4-eP",
        "https://a.example/#join=BNfRWcJx7In-kZOZDoHlR7l6KJLl09ENUB13erYD4-eP"
      })
  void a_damaged_link_is_refused(String text) {
    assertThatThrownBy(() -> JoinLink.parse(text)).isInstanceOf(MalformedException.class);
  }

  private static Stream<Address> having(GroupState state, Role role) {
    return role.isLimited()
        ? state.limited().values().stream()
            .filter(add -> add.role() == role && add.isOpen())
            .map(LimitedAdd::key)
            .distinct()
        : state.users().keySet().stream().filter(user -> state.membership(user).role() == role);
  }

  private static void assertSame(Stream<? extends Bytes> actual, JsonNode expected) {
    assertThat(actual.map(Bytes::toString))
        .containsExactlyInAnyOrderElementsOf(expected.valueStream().map(JsonNode::asText).toList());
  }

  private static MemberOp op(JsonNode vector) {
    MemberOp op =
        (MemberOp) RecordCodec.decode(Domain.MEMBERS, HEX.parseHex(vector.get("encoded").asText()));
    assertThat(op.key()).hasToString(vector.get("op_id").asText());
    assertThat(new Signatures(Secp256k1.load()).verify(op)).isTrue();
    return op;
  }

  private static JsonNode read() {
    try (InputStream in =
        InvitationVectorsTest.class.getResourceAsStream("/vectors/invitations.json")) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
