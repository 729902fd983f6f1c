package dev.parley.node.store.group;

import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Resolves the op graphs of `small-graphs.test.ts`: one JSON line in, one out. Each graph goes
/// through the Java resolver, and through a store whose rows must equal those of a replay.
public final class GraphResolverService {

  private final TestStore store;
  private final Random random = new Random(1);

  private GraphResolverService(TestStore store) {
    this.store = store;
  }

  public static void run(Path directory, BufferedReader input, Consumer<String> output)
      throws IOException {
    try (TestStore store = new TestStore(directory)) {
      GraphResolverService service = new GraphResolverService(store);
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        output.accept(service.resolve(new JsonArray(line)).encode());
      }
    }
  }

  private JsonObject resolve(JsonArray graph) {
    List<MemberOp> ops = new ArrayList<>();
    graph.forEach(op -> ops.add(toOp((JsonObject) op, ops)));
    GroupState state = GroupState.of(ops);
    JsonObject memberships = new JsonObject();
    for (Membership membership : state.withoutNode().users().values()) {
      for (Grant grant : membership.grants()) {
        Hash add = grant.seniority().op();
        String end = grant.isOpen() ? "open" : grant.until() + " by " + state.revokers().get(add);
        memberships.put(add.toHex(), grant.from() + " to " + end);
      }
    }
    return new JsonObject()
        .put("ids", hex(ops.stream().map(MemberOp::key).toList()))
        .put("authorized", hex(new TreeSet<>(state.authorized())))
        .put("heads", hex(state.heads()))
        .put("memberships", memberships)
        .put("storeAgrees", storeAgrees(ops, state));
  }

  private boolean storeAgrees(List<MemberOp> ops, GroupState state) {
    Hash chat = ops.getFirst().chat();
    List<MemberOp> arriving = new ArrayList<>(ops);
    if (random.nextBoolean()) {
      Collections.shuffle(arriving, random);
    }
    arriving.forEach(store::replica);
    GroupRows rows = new GroupRows(store.database);
    return GroupReplay.of(store.database, chat).stream()
            .allMatch(GroupReplay.Change::isAboutWaiting)
        && state.users().keySet().stream()
            .allMatch(user -> state.membership(user).equals(rows.member(chat, user).membership()));
  }

  /// In the JSON form, `prev` holds indexes of earlier ops.
  private MemberOp toOp(JsonObject json, List<MemberOp> earlier) {
    Address author = Address.parse(json.getString("author"));
    ChatKind kind = constant(ChatKind.class, json.getString("kind"));
    byte[] nonce = new byte[earlier.isEmpty() ? Limits.NONCE_BYTES : 0];
    random.nextBytes(nonce);
    return MemberOp.of(
        earlier.isEmpty()
            ? Ids.groupChat(author, kind, Bytes.of(nonce))
            : earlier.getFirst().chat(),
        Address.parse(json.getString("target")),
        constant(OpType.class, json.getString("op")),
        constant(Role.class, json.getString("role")),
        kind,
        Bytes.of(nonce),
        "",
        json.getJsonArray("prev").stream()
            .map(index -> earlier.get(Integer.parseInt((String) index)).key())
            .sorted()
            .toList(),
        json.containsKey("terms") ? Terms.NONE.with(Term.LISTED) : Terms.NONE,
        RecordFactory.signed(author, json.getLong("ts"))
            .withHlc(Long.parseLong(json.getString("hlc"))));
  }

  private static <E extends Enum<E>> E constant(Class<E> type, String name) {
    return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
  }

  private static List<String> hex(Collection<Hash> ids) {
    return ids.stream().map(Hash::toHex).toList();
  }
}
