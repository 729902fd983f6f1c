package dev.parley.node.store.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.client.network.KeyChanges;
import dev.parley.crypto.Consent;
import dev.parley.crypto.SigningKey;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.RetiredKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The Java client and the store find the next keys of the vectors that the web client shares.
class SuccessionVectorsTest {

  private static final JsonNode VECTORS = read();
  private static final long START_MS = RecordFactory.NOW - Hlc.HOUR_MS;
  private static final Map<String, SigningKey> KEYS = keys();

  @TempDir Path directory;

  private final List<MemberOp> ops = new ArrayList<>();
  private final Map<String, Hash> ids = new HashMap<>();

  static Stream<Named<JsonNode>> rosters() {
    return VECTORS.get("rosters").valueStream().map(one -> Named.of(one.get("name").asText(), one));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rosters")
  void a_roster_has_the_same_next_keys_in_any_order(JsonNode roster) {
    MemberOp create =
        RecordFactory.create(KEYS.get("root").address(), 1, ChatKind.NETWORK, "", START_MS);
    ops.add(create.withHlc(Hlc.of(START_MS, 0)));
    VECTORS.get("founding").forEach(this::append);
    roster.get("ops").forEach(this::append);
    Map<Address, Address> next = new HashMap<>();
    roster.get("next").forEachEntry((old, key) -> next.put(KEYS.get(old).address(), address(key)));

    KeyChanges changes = KeyChanges.of(ops);

    assertThat(changes.people().successors()).isEqualTo(next);
    assertThat(KEYS.keySet().stream().filter(name -> changes.isOut(KEYS.get(name).address())))
        .containsExactlyInAnyOrderElementsOf(
            roster.get("out").valueStream().map(JsonNode::asText).toList());
    roster.path("retired_at").forEachEntry((key, op) -> assertRetiredAt(changes, key, op));
    for (int seed = 0; seed < 2; seed++) {
      StoreOptions options =
          StoreOptions.at(directory.resolve("s" + seed)).withNetwork(create.chat());
      try (TestStore store = new TestStore(options, RecordFactory.NOW)) {
        ops.forEach(store::replica);
        assertThat(new RetiredKeys(store.database).people().successors()).isEqualTo(next);
        assertThat(store.verify()).isEmpty();
      }
      Collections.shuffle(ops, new Random(seed));
    }
  }

  private void assertRetiredAt(KeyChanges changes, String name, JsonNode opName) {
    Hash id = ids.get(opName.asText());
    long hlc = ops.stream().filter(op -> op.key().equals(id)).findAny().orElseThrow().hlc();
    assertThat(changes.wasRetiredBefore(KEYS.get(name).address(), hlc)).isFalse();
    assertThat(changes.wasRetiredBefore(KEYS.get(name).address(), hlc + 1)).isTrue();
  }

  private void append(JsonNode vector) {
    MemberOp last = ops.getLast();
    boolean isAdd = vector.has("add");
    long ts = START_MS + ops.size() + (vector.has("postdated") ? 1_000 : 0);
    MemberOp op =
        MemberOp.of(
            last.chat(),
            address(vector.get(isAdd ? "add" : "remove")),
            isAdd ? OpType.ADD : OpType.REMOVE,
            Role.valueOf(vector.path("role").asText("member").toUpperCase(Locale.ROOT)),
            ChatKind.NETWORK,
            Bytes.EMPTY,
            "",
            List.of(vector.has("prev") ? ids.get(vector.get("prev").asText()) : last.key()),
            terms(vector, last.chat()),
            RecordFactory.signed(address(vector.get("by")), ts).withHlc(Hlc.of(ts, 0)));
    ops.add(op);
    ids.put(vector.path("id").asText(), op.key());
  }

  private Terms terms(JsonNode op, Hash roster) {
    if (op.has("replaces")) {
      return Terms.NONE.with(Term.REPLACES, address(op.get("replaces")));
    }
    if (!op.has("consent")) {
      return Terms.NONE;
    }
    Hash network = op.has("elsewhere") ? ops.get(1).key() : roster;
    Address old = address(op.get("consent"));
    return op.has("successor")
        ? Consent.leaveTerms(network, old, KEYS.get(op.get("successor").asText()))
        : Consent.joinTerms(network, old, KEYS.get(op.get("add").asText()));
  }

  private static Address address(JsonNode name) {
    return KEYS.get(name.asText()).address();
  }

  private static Map<String, SigningKey> keys() {
    Map<String, SigningKey> keys = new HashMap<>();
    for (JsonNode name : VECTORS.get("keys")) {
      byte[] secret = new byte[32];
      secret[31] = (byte) (keys.size() + 1);
      keys.put(name.asText(), SigningKey.of(secret));
    }
    return keys;
  }

  private static JsonNode read() {
    try (InputStream in =
        SuccessionVectorsTest.class.getResourceAsStream("/vectors/successions.json")) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
