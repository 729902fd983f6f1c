package dev.parley.node.network;

import dev.parley.base.async.AsyncLoop;
import dev.parley.client.Author;
import dev.parley.client.Change;
import dev.parley.client.OpAttempts;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.WriterClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.SigningString;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Changes the roster with the root key. For use on one context only. */
final class RootOps implements OpAttempts.Target<Void> {

  /** How often an op is submitted while the store replays the roster. */
  private static final int BUSY_ATTEMPTS = 50;

  private static final long RETRY_MS = 100;

  private static final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Outcome outcome;

    Refused(Outcome outcome) {
      super(
          "the store refused the root key's op: "
              + outcome.refusal().name().toLowerCase(Locale.ROOT));
      this.outcome = outcome;
    }
  }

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
    return OpAttempts.run(this, new Change(OpType.ADD, target, role, "", terms), joins -> {});
  }

  /** Signs an op that changes nothing, and is after the heads. */
  Future<Void> confirmHeads() {
    Change nothing = new Change(OpType.CONFIGURE, address(), Role.MEMBER, "", Terms.NONE);
    return OpAttempts.run(this, nothing, joins -> {});
  }

  /**
   * Ends a link, and keeps those who have joined by it.
   *
   * @param budget see {@link OpAttempts#run}
   */
  Future<Void> revoke(Address link, IntConsumer budget) {
    return OpAttempts.run(this, Change.remove(link, Role.INVITATION), budget);
  }

  @Override
  public Future<OpAttempts.Heads> heads() {
    return reader
        .members(new Query.Members(address(), network, 1, null))
        .map(page -> new OpAttempts.Heads(ChatKind.NETWORK, page.heads()));
  }

  @Override
  public Future<MemberOp> sign(ChatKind kind, Collection<Hash> prev, Change change) {
    return node.vertx()
        .executeBlocking(
            () ->
                root.record(
                    node.clock().millis(), signed -> change.toOp(network, kind, prev, signed)));
  }

  @Override
  public Future<Void> store(MemberOp op) {
    return store(op, BUSY_ATTEMPTS);
  }

  private Future<Void> store(MemberOp op, int attempts) {
    return writer
        .submit(op, true)
        .compose(
            outcome -> {
              if (outcome.refusal() == Refusal.GROUP_BUSY && attempts > 1) {
                return node.vertx().timer(RETRY_MS).compose(over -> store(op, attempts - 1));
              }
              return outcome.refusal() == null
                  ? Future.succeededFuture()
                  : Future.failedFuture(new Refused(outcome));
            });
  }

  @Override
  public Future<?> storeAll(List<MemberOp> chain) {
    return AsyncLoop.forEach(chain, this::store);
  }

  @Override
  public Optional<List<Hash>> unseen(Throwable failure) {
    return failure instanceof Refused refused && refused.outcome.refusal() == Refusal.STALE_PREV
        ? Optional.of(refused.outcome.unseen())
        : Optional.empty();
  }
}
