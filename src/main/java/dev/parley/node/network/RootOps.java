package dev.parley.node.network;

import dev.parley.bus.Outcome;
import dev.parley.bus.Query;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.Refusal;
import dev.parley.bus.Submission.Source;
import dev.parley.bus.WriterClient;
import dev.parley.client.Author;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.SigningString;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Changes the roster with the root key. For use on one context only. */
final class RootOps {

  /** Enough to name {@link EndedLinks#JOINS_PER_DAY} joins, and to wait for a replay. */
  private static final int ATTEMPTS = 50;

  private static final long RETRY_MS = 100;

  private record Change(OpType type, Address target, Role role, Terms terms) {}

  private final ThisNode node;
  private final Hash network;
  private final Author root;
  private final ReaderClient reader;
  private final WriterClient writer;

  private RootOps(ThisNode node, Hash network, SigningKey key) {
    this.node = node;
    this.network = network;
    root = new Author(key, SigningString.PLAIN, node.id());
    reader = new ReaderClient(node.vertx(), node.addresses(), 1);
    writer = new WriterClient(node.vertx(), node.addresses(), Source.LOCAL, 1);
  }

  /** Reads the key for each use, so that moving its file takes effect at once. Null without it. */
  static Future<RootOps> load(ThisNode node, Hash network) {
    return node.vertx()
        .executeBlocking(() -> RootKeyFile.read(node.data()))
        .map(key -> key == null ? null : new RootOps(node, network, key));
  }

  Address address() {
    return root.address();
  }

  Future<Void> add(Address target, Role role, Terms terms) {
    return submit(new Change(OpType.ADD, target, role, terms), List.of(), ATTEMPTS);
  }

  /** Ends a link, and keeps those who have joined by it. */
  Future<Void> revoke(Address link) {
    Change change = new Change(OpType.REMOVE, link, Role.INVITATION, Terms.NONE);
    return submit(change, List.of(), ATTEMPTS);
  }

  /** If there are too many ops to name in one op, configures without terms name them first. */
  private Future<Void> submit(Change change, List<Hash> unseen, int attempts) {
    return reader
        .members(new Query.Members(address(), network, 1, null))
        .compose(
            page -> {
              List<Hash> prev =
                  Stream.concat(page.heads().stream(), unseen.stream()).distinct().toList();
              if (prev.size() <= Limits.PREV_OPS) {
                return store(change, prev).compose(outcome -> after(change, outcome, attempts));
              }
              Change filler = new Change(OpType.CONFIGURE, address(), Role.MEMBER, Terms.NONE);
              return store(filler, prev.subList(0, Limits.PREV_OPS))
                  .compose(outcome -> retry(change, outcome, attempts));
            });
  }

  private Future<Void> after(Change change, Outcome outcome, int attempts) {
    return outcome.refusal() == null ? Future.succeededFuture() : retry(change, outcome, attempts);
  }

  private Future<Void> retry(Change change, Outcome outcome, int attempts) {
    Refusal refusal = outcome.refusal();
    if (refusal != null && refusal != Refusal.STALE_PREV && refusal != Refusal.GROUP_BUSY) {
      return Future.failedFuture(
          "the store refused the root key's op: " + refusal.name().toLowerCase(Locale.ROOT));
    }
    if (attempts == 1) {
      return Future.failedFuture("the store did not take the root key's op in time");
    }
    boolean waits = refusal != null && outcome.unseen().isEmpty();
    Future<?> paused = waits ? node.vertx().timer(RETRY_MS) : Future.succeededFuture();
    return paused.compose(over -> submit(change, outcome.unseen(), attempts - 1));
  }

  private Future<Outcome> store(Change change, List<Hash> prev) {
    return node.vertx()
        .executeBlocking(() -> sign(change, prev.stream().sorted().toList()))
        .compose(op -> writer.submit(op, true));
  }

  private MemberOp sign(Change change, List<Hash> prev) {
    return root.record(
        node.clock().millis(),
        signed ->
            MemberOp.of(
                network,
                change.target(),
                change.type(),
                change.role(),
                ChatKind.NETWORK,
                Bytes.EMPTY,
                "",
                prev,
                change.terms(),
                signed));
  }
}
