package dev.parley.client.groups;

import static dev.parley.client.RefusedException.Reason.GROUP_FULL;

import dev.parley.base.BoundedMap;
import dev.parley.base.async.PagedStream;
import dev.parley.client.GroupClient;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.Receipt;
import dev.parley.client.RefusedException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.content.Content;
import dev.parley.client.http.NodeList;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.client.media.ProfilePicture;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Implements [GroupClient], and adds the methods that only Parley itself uses. All that depends on
/// whether the client encrypts is in its [GroupMode].
public final class GroupClientImpl implements GroupClient {

  private static final int CACHED = 4_096;
  private static final int PAGE = 500;

  /// The maximum number of nodes behind a load balancer, each of which may list all ops of a group
  /// once.
  private static final int MAX_LISTING_NODES = 15;

  /// Bounds the download far above any honest group, since a malicious node could return pages
  /// forever.
  static final int MAX_OPS = 500_000;

  private final SignedRequests requests;
  private final GroupMode mode;
  private final OpRequests opRequests;
  private final OpSender sender;
  private final OpChains chains;

  /// A cache of chat kinds: a kind never changes, and is signed in every message to the group.
  private final Map<Hash, ChatKind> kinds = Collections.synchronizedMap(new BoundedMap<>(CACHED));

  public GroupClientImpl(SignedRequests requests, GroupMode mode, @Nullable JoinBudget budget) {
    this.requests = requests;
    this.mode = mode;
    this.opRequests = new OpRequests(requests, mode, chat -> members(chat, 1, null));
    this.sender = new OpSender(requests, opRequests, mode, budget);
    this.chains = new OpChains(requests, opRequests);
  }

  /// Sends the ops that this class has no method for.
  public OpSender sender() {
    return sender;
  }

  /// Sends the changes that take several ops.
  public OpChains chains() {
    return chains;
  }

  @Override
  public Future<Receipt> create(ChatKind kind, String title) {
    return create(kind, title, Map.of());
  }

  @Override
  public Future<Receipt> create(ChatKind kind, String title, Map<Address, Role> members) {
    return requests
        .node()
        .compose(
            node -> create(kind, title, members, node.isPrivate() && kind != ChatKind.NETWORK));
  }

  @Override
  public Future<Receipt> create(
      ChatKind kind, String title, Map<Address, Role> members, boolean history) {
    return create(
        kind, title, members, history ? Terms.NONE.with(Term.HISTORY, 1) : Terms.NONE, "");
  }

  @Override
  public Future<Receipt> renew(Hash chat, Set<Address> without) {
    return ops(chat)
        .compose(ops -> {
          GroupState state = GroupState.of(ops);
          Map<Address, Role> members =
              state.withoutNode().users().entrySet().stream()
                  .filter(user -> user.getValue().isMember())
                  .filter(user -> !user.getKey().equals(requests.address()))
                  .filter(user -> !without.contains(user.getKey()))
                  .collect(Collectors.toMap(Map.Entry::getKey, user -> user.getValue().role()));
          return create(
              state.requireGroup().kind(),
              state.forClients(ops).requireGroup().title(),
              members,
              settings(ops, state),
              GroupInfo.of(state, ops).description());
        });
  }

  private static Terms settings(List<MemberOp> ops, GroupState state) {
    Terms terms =
        pictureOf(ops, state)
            .map(picture -> Terms.NONE.with(Term.PICTURE, Bytes.of(picture)))
            .orElse(Terms.NONE);
    terms = state.hasHistory(ops) ? terms.with(Term.HISTORY, 1) : terms;
    Duration timer = state.timer(ops);
    return timer.isZero() ? terms : terms.with(Term.TIMER, timer.toSeconds());
  }

  private Future<Receipt> create(
      ChatKind kind, String title, Map<Address, Role> members, Terms given, String description) {
    if (!mode.hasRoomFor(kind, members.size())) {
      return Future.failedFuture(full());
    }
    Terms terms = mode.initialTerms(kind, given);
    byte[] random = new byte[Limits.NONCE_BYTES];
    SharedRandom.INSTANCE.nextBytes(random);
    Bytes nonce = Bytes.of(random);
    Hash chat = Ids.groupChat(requests.address(), kind, nonce);
    kinds.put(chat, kind);
    List<Change> changes = new ArrayList<>();
    members.forEach((user, role) -> changes.add(Change.add(user, role)));
    if (!description.isEmpty()) {
      changes.add(Change.configure(GroupInfo.termsOf(description)));
    }
    return chains.create(
        signed ->
            MemberOp.of(
                chat,
                signed.author(),
                OpType.CREATE,
                Role.ADMIN,
                kind,
                nonce,
                title,
                List.of(),
                terms,
                signed),
        changes);
  }

  @Override
  public Future<Receipt> add(Hash chat, Address target, Role role) {
    return mode.prepareAdd(chat, target, role)
        .compose(change -> sender.send(chat, change))
        .compose(receipt -> added(chat, target).map(receipt));
  }

  /// Whether a group or channel has no room for another member.
  public static boolean isFull(GroupState state) {
    return state.requireGroup().kind() != ChatKind.NETWORK
        && state.withoutNode().users().values().stream().filter(Membership::isMember).count()
            >= MAX_MEMBERS;
  }

  static RefusedException full() {
    return new RefusedException(GROUP_FULL, "a group can have at most " + MAX_MEMBERS + " members");
  }

  /// See [GroupMode#added].
  public Future<Void> added(Hash chat, Address user) {
    return mode.added(chat, user);
  }

  /// See [GroupMode#verifyJoin].
  public Future<Void> verifyJoin(Hash chat) {
    return mode.verifyJoin(chat);
  }

  @Override
  public Future<Receipt> remove(Hash chat, Address target) {
    return sender.send(chat, Change.remove(target, Role.MEMBER));
  }

  @Override
  public Future<Receipt> leave(Hash chat) {
    return remove(chat, requests.address());
  }

  /// Prepares to remove an admin and revert all of the admin's changes: removed members are
  /// restored, and added members are removed. Changes by others stay.
  public Future<Undo> prepareUndo(Hash chat, Address admin) {
    return mode.awaitTextsOf(chat, admin)
        .compose(_ -> ops(chat))
        .compose(ops -> new UndoPlan(requests, admin, ops).sign());
  }

  public Future<Receipt> send(Undo undo) {
    return opRequests.post(undo.removal(), true);
  }

  @Override
  public Future<Receipt> setTitle(Hash chat, String title) {
    return retitle(chat, same -> same.withTitle(title));
  }

  @Override
  public Future<Receipt> setDescription(Hash chat, String description) {
    return Future.succeededFuture(description)
        .compose(text -> sender.send(chat, Change.configure(GroupInfo.termsOf(text))));
  }

  @Override
  public Future<Receipt> setTimer(Hash chat, Duration timer) {
    return retitle(
        chat,
        same ->
            same.withTerms(
                same.terms().with(Term.TIMER, new Content.Timer(timer).duration().toSeconds())));
  }

  @Override
  public Future<Receipt> setHistory(Hash chat, boolean isOn) {
    return retitle(chat, same -> same.withTerms(same.terms().with(Term.HISTORY, isOn ? 1 : 0)));
  }

  @Override
  public Future<Receipt> setPicture(Hash chat, byte[] file) {
    return retitle(
        chat,
        same ->
            same.withTerms(
                file.length == 0
                    ? same.terms().without(Term.PICTURE)
                    : same.terms().with(Term.PICTURE, ProfilePicture.prepare(file))));
  }

  /// Sends a set_title op, which also carries the picture and the timer.
  ///
  /// @param edit derives the change from a no-op set_title
  public Future<Receipt> retitle(Hash chat, UnaryOperator<Change> edit) {
    return ops(chat)
        .map(ops ->
            GroupState.of(ops)
                .titleOp(ops)
                .orElseThrow(() -> new UntrustedResponseException("it withholds the group")))
        .compose(titled -> sender.send(chat, edit.apply(Change.sameTitle(titled))));
  }

  @Override
  public Future<Optional<byte[]>> picture(Hash chat) {
    return ops(chat).map(ops -> pictureOf(ops, GroupState.of(ops)));
  }

  private static Optional<byte[]> pictureOf(List<MemberOp> ops, GroupState state) {
    return state.titleOp(ops).flatMap(op -> ProfilePicture.read(op.terms().bytes(Term.PICTURE)));
  }

  @Override
  public Future<MemberPage> members(Hash chat, int limit, @Nullable String after) {
    return requests
        .get(
            "/groups/" + chat + "/members" + SignedRequests.page(limit, after),
            json -> ResponseReader.members(json, chat))
        .onSuccess(page -> learn(chat, page.kind()));
  }

  @Override
  public ReadStream<Member> allMembers(Hash chat, int pageSize) {
    return new PagedStream<>(
        null, after -> members(chat, pageSize, after), MemberPage::next, MemberPage::members);
  }

  /// All ops that decide who is in a group, each verified: [GroupState#of] resolves them.
  public Future<List<MemberOp>> ops(Hash chat) {
    return mode.ops(
        chat, () -> history(chat, History.NONE).map(history -> history.requireComplete().ops()));
  }

  /// Fetches all verified ops of a group, and the heads that the node reports.
  ///
  /// @param known an earlier result, so that only newer ops are downloaded. Its ops are retained
  ///   even if the node no longer lists them, so that no node can roll back a removal.
  public Future<History> history(Hash chat, History known) {
    Map<Hash, MemberOp> read = new LinkedHashMap<>();
    known.ops().forEach(op -> read.put(op.key(), op));
    return history(chat, read, known.cursor(), 0)
        .onSuccess(history ->
            history.ops().stream()
                .filter(op -> op.type() == OpType.CREATE)
                .findFirst()
                .ifPresent(create -> kinds.put(chat, create.kind())));
  }

  private Future<History> history(Hash chat, Map<Hash, MemberOp> read, String after, int pages) {
    return requests
        .get(
            "/groups/" + chat + "/ops" + SignedRequests.page(PAGE, after.isEmpty() ? null : after),
            json -> ResponseReader.ops(json, chat))
        .compose(page -> {
          page.ops().forEach(op -> read.put(op.key(), op));
          NodeList nodes = requests.nodes();
          int lists = nodes.mayHaveSiblings(nodes.current()) ? MAX_LISTING_NODES : 1;
          if (read.size() > MAX_OPS || pages > lists * MAX_OPS / PAGE) {
            throw new UntrustedResponseException("it has too many ops");
          }
          return page.hasMore()
              ? history(chat, read, page.cursor(), pages + 1)
              : Future.succeededFuture(
                  new History(List.copyOf(read.values()), page.heads(), page.cursor()));
        });
  }

  public Future<ChatKind> kindOf(Hash chat) {
    ChatKind kind = kinds.get(chat);
    return kind != null
        ? Future.succeededFuture(kind)
        : members(chat, 1, null).map(MemberPage::kind);
  }

  /// Caches the kind that the node reports. It never replaces a kind that the ops have proven.
  public void learn(Hash chat, ChatKind kind) {
    kinds.putIfAbsent(chat, kind);
  }
}
