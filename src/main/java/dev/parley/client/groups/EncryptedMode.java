package dev.parley.client.groups;

import static dev.parley.client.RefusedException.Reason.CONFLICT;

import dev.parley.client.GroupClient;
import dev.parley.client.RefusedException;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The mode of a client that encrypts. Its stored ops keep a node from rolling a group back.
final class EncryptedMode implements GroupMode {

  /// How long a removal waits for the node's clock.
  private static final long MAX_WAIT_MS = 30_000;

  private final SignedRequests requests;
  private final OpStore store;

  EncryptedMode(SignedRequests requests, OpStore store) {
    this.requests = requests;
    this.store = store;
  }

  @Override
  public Future<List<MemberOp>> ops(Hash chat, Supplier<Future<List<MemberOp>>> download) {
    return read(chat);
  }

  private Future<List<MemberOp>> read(Hash chat) {
    return store.read(chat).map(History::ops);
  }

  @Override
  public Future<List<MemberOp>> known(Hash chat) {
    return store.known(chat);
  }

  @Override
  public Future<Void> keep(List<MemberOp> ops) {
    return ops.isEmpty() ? Future.succeededFuture() : store.keep(ops);
  }

  @Override
  public boolean hasRoomFor(ChatKind kind, int others) {
    return kind == ChatKind.NETWORK || others < GroupClient.MAX_MEMBERS;
  }

  /// An encrypted channel allows responses, since its readers must be able to request keys.
  @Override
  public Terms initialTerms(ChatKind kind, Terms given) {
    return kind == ChatKind.CHANNEL ? given.with(Term.RESPONSES) : given;
  }

  @Override
  public Future<Change> prepareAdd(Hash chat, Address target, Role role) {
    return read(chat)
        .compose(ops -> requests.compute(() -> requireRoom(GroupState.of(ops), target)))
        .compose(state ->
            role == Role.MEMBER && state.membership(target).isAdmin()
                ? awaitTextsOf(chat, target).map(Change.demote(target))
                : Future.succeededFuture(Change.add(target, role)));
  }

  private static GroupState requireRoom(GroupState state, Address newcomer) {
    if (GroupClientImpl.isFull(state) && !state.membership(newcomer).isMember()) {
      throw GroupClientImpl.full();
    }
    return state;
  }

  @Override
  public Future<Void> added(Hash chat, Address user) {
    return store.added(chat, user);
  }

  /// A node that is missing the user's leave reports a successful join without storing one.
  @Override
  public Future<Void> verifyJoin(Hash chat) {
    return read(chat).compose(ops -> requests.compute(() -> requireJoined(GroupState.of(ops))));
  }

  private @Nullable Void requireJoined(GroupState state) {
    if (!state.membership(requests.address()).isMember()) {
      throw new RefusedException(
          CONFLICT,
          "the node accepted the join, but the group's signed changes do not make you a member: try again later");
    }
    return null;
  }

  /// Waits until the node's clock has passed the newest text of a user whose role ends. The node
  /// dates that op, and readers ignore what follows it without the role.
  @Override
  public Future<Void> awaitTextsOf(Hash chat, Address user) {
    return requests
        .requireOwnTime()
        .compose(_ -> store.newestText(chat, user))
        .compose(hlc ->
            hlc == 0 ? Future.succeededFuture(0L) : requests.aheadOfNodeMs(Hlc.physicalMs(hlc)))
        .compose(aheadMs ->
            aheadMs > MAX_WAIT_MS
                ? Future.failedFuture(textsAhead(aheadMs))
                : requests.pause(aheadMs));
  }

  private static RefusedException textsAhead(long aheadMs) {
    return new RefusedException(
        CONFLICT,
        "this would hide messages that are dated "
            + aheadMs / 1_000
            + " seconds ahead of the node's clock; try again then, and have that clock checked");
  }

  /// The removal of another user must also take effect in the local store, since the node could
  /// hide it later. For that, the store needs all its ancestors.
  @Override
  public Future<Void> checkBeforeSending(MemberOp op) {
    boolean isRemoval =
        op.type() == OpType.REMOVE && !op.isLeave() && op.kind() != ChatKind.NETWORK;
    // Link revocations skip the check, since they must work even if the group's ops cannot be
    // loaded.
    if (!isRemoval || op.role() == Role.INVITATION) {
      return Future.succeededFuture();
    }
    return read(op.chat()).map(ops -> new History(ops, op.prev(), "").requireComplete()).mapEmpty();
  }
}
