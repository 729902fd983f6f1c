package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.async.AsyncLoop;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.OpAttempts;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.LinkOptions;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.WriterClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Signs and submits membership ops for one chat, with a key that the node holds. Confined to one
/// Vert.x context.
final class OpWriter implements OpAttempts.Target<Void> {

  /// How often an op is submitted while the store replays its group.
  private static final int BUSY_ATTEMPTS = 50;

  private static final long RETRY_MS = 100;
  private static final int PAGE = 100;

  private static final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Outcome outcome;

    Refused(Outcome outcome) {
      super(
          "the store refused the op: "
              + requireNonNull(outcome.refusal()).name().toLowerCase(Locale.ROOT));
      this.outcome = outcome;
    }
  }

  private final LocalNode node;
  private final Hash chat;
  private final RequestSigner author;
  private final ReaderClient reader;

  OpWriter(LocalNode node, Hash chat, SigningKey key) {
    this.node = node;
    this.chat = chat;
    author = new RequestSigner(key, SigningString.PLAIN, node.id());
    reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  /// Returns a writer that signs roster ops with the root key; null without that key. The key file
  /// is read on each use, so that removing it takes effect immediately.
  static Future<@Nullable OpWriter> ofRoot(LocalNode node, @Nullable Hash network) {
    return node.vertx()
        .executeBlocking(() -> RootKeyFile.read(node.data()))
        .map(key -> key == null ? null : new OpWriter(node, requireNonNull(network), key));
  }

  Address address() {
    return author.address();
  }

  Future<Void> add(Address target, Role role, Terms terms) {
    return make(Change.add(target, role).withTerms(terms));
  }

  /// Creates a random invite link to the network.
  ///
  /// @param purpose the term that says whom the link admits
  /// @param beforeAdd a step that gets the link's address before the link exists
  Future<JoinLink> invite(
      URI url, LinkOptions options, Term purpose, Function<Address, Future<?>> beforeAdd) {
    JoinLink link = JoinLinks.random(url, JoinLink.Form.NETWORK, chat, new SecureRandom());
    Terms terms =
        Terms.NONE
            .with(Term.EXPIRES, node.clock().millis() + options.lifetime().toMillis())
            .with(Term.USES, options.uses())
            .with(purpose);
    return node.vertx()
        .executeBlocking(() -> link.key().address())
        .compose(
            address -> beforeAdd.apply(address).compose(_ -> add(address, Role.INVITATION, terms)))
        .map(link);
  }

  /// Signs an op whose parents are the current heads.
  Future<Void> make(Change change) {
    return OpAttempts.run(this, change, _ -> {});
  }

  /// Signs an op with a single parent.
  Future<Void> makeAfter(Hash prev, ChatKind kind, Change change) {
    return sign(kind, List.of(prev), change).compose(op -> store(op, Source.UNDO, BUSY_ATTEMPTS));
  }

  /// Revokes an invite link, and keeps its invitees.
  ///
  /// @param budget see [OpAttempts#run]
  Future<Void> revoke(Address link, IntConsumer budget) {
    return OpAttempts.run(this, Change.remove(link, Role.INVITATION), budget);
  }

  /// Runs a step for each of the chat's invite links that match, one after the other.
  Future<Void> forEachLink(Predicate<Invitation> wanted, Function<Invitation, Future<?>> step) {
    return forLinksAfter(
        null, link -> wanted.test(link) ? step.apply(link) : Future.succeededFuture());
  }

  private Future<Void> forLinksAfter(
      @Nullable Address after, Function<Invitation, Future<?>> step) {
    return reader
        .ask(new Query.Invitations(address(), chat, PAGE, after))
        .compose(page -> {
          Future<Void> done = AsyncLoop.forEach(page.invitations(), step);
          return page.next() == null ? done : done.compose(_ -> forLinksAfter(page.next(), step));
        });
  }

  @Override
  public Future<OpAttempts.Heads> heads() {
    return reader
        .ask(new Query.Members(address(), chat, 1, null))
        .map(page -> new OpAttempts.Heads(page.kind(), page.heads()));
  }

  @Override
  public Future<MemberOp> sign(ChatKind kind, Collection<Hash> prev, Change change) {
    return node.vertx()
        .executeBlocking(() ->
            author.record(node.clock().millis(), signed -> change.toOp(chat, kind, prev, signed)));
  }

  @Override
  public Future<Void> store(MemberOp op) {
    return store(op, Source.LOCAL, BUSY_ATTEMPTS);
  }

  private Future<Void> store(MemberOp op, Source source, int attempts) {
    return new WriterClient(node.vertx(), node.addresses(), source, 1)
        .submit(op, true)
        .compose(outcome -> {
          if (outcome.refusal() == Refusal.GROUP_BUSY && attempts > 1) {
            return node.vertx().timer(RETRY_MS).compose(_ -> store(op, source, attempts - 1));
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
