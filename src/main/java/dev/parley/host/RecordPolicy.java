package dev.parley.host;

import dev.parley.base.async.AsyncLoop;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.node.bus.RosterSummary;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which records a user may submit in her session: her own, and those of signers that have
/// no session. It lists the allowed signers instead of refusing other users, because a node that
/// lags, or was restored, does not know every user.
final class RecordPolicy {

  /// The type of a pin's renewal. Its text is another record, which clients accept by its signature
  /// alone, so it could carry what a stolen key has signed.
  static final int RENEWAL = 20;

  private final Roster roster;
  private final Hash network;
  private final Address application;

  RecordPolicy(Roster roster, Hash network, Address application) {
    this.roster = roster;
    this.network = network;
    this.application = application;
  }

  /// Returns a test for which of these records the user may submit.
  Future<Predicate<SignedRecord>> allowed(Address user, List<? extends SignedRecord> records) {
    return roster
        .summary()
        .compose(summary ->
            select(
                records.stream().map(SignedRecord::author).filter(author -> !author.equals(user)),
                author -> needsNoSession(author, summary)))
        .compose(signers ->
            managedChats(user, records)
                .map(managed ->
                    record ->
                        signers.contains(record.author())
                            || isOwn(user, record) && isForUsers(record, managed)));
  }

  /// Whether only the application changes the members of a chat, as in the roster and in its own
  /// groups. A moderator could otherwise fill a group, or make himself hard to remove.
  Future<Boolean> isManaged(Hash chat) {
    return chat.equals(network)
        ? Future.succeededFuture(true)
        : roster.hasCreated(application, chat);
  }

  private Future<Set<Hash>> managedChats(Address user, List<? extends SignedRecord> records) {
    List<MemberOp> ops =
        records.stream().filter(MemberOp.class::isInstance).map(MemberOp.class::cast).toList();
    // A new or restored group has its create in the same batch.
    Map<Hash, Address> creators =
        ops.stream()
            .filter(op -> op.type() == OpType.CREATE)
            .collect(Collectors.toMap(MemberOp::chat, MemberOp::author, (one, _) -> one));
    return select(
        ops.stream().filter(op -> isOwn(user, op)).map(MemberOp::chat),
        chat ->
            creators.containsKey(chat) && !chat.equals(network)
                ? Future.succeededFuture(creators.get(chat).equals(application))
                : mayBeManaged(chat));
  }

  /// Includes a group that the node lacks, since another request may restore it before this one
  /// reaches the writer.
  private Future<Boolean> mayBeManaged(Hash chat) {
    return roster
        .hasGroup(chat)
        .compose(exists -> exists ? isManaged(chat) : Future.succeededFuture(true));
  }

  /// Whether a key is that of the application, the root key, a node, or a link for nodes.
  private Future<Boolean> needsNoSession(Address key, RosterSummary summary) {
    return key.equals(application) || key.equals(summary.root()) || summary.node(key) != null
        ? Future.succeededFuture(true)
        : roster.isLinkForNodes(key);
  }

  /// Includes the user's join of a listed group, which is signed with a key that anybody knows.
  private static boolean isOwn(Address user, SignedRecord record) {
    return record.author().equals(user)
        || record instanceof MemberOp op
            && op.target().equals(user)
            && op.author().equals(ListedGroupOps.linkKey(op.chat()).address());
  }

  private static boolean isForUsers(SignedRecord record, Set<Hash> managed) {
    return switch (record) {
      case Message message -> message.type() != RENEWAL;
      case MemberOp op when op.type() == OpType.ADD || op.type() == OpType.REMOVE ->
          !managed.contains(op.chat());
      default -> true;
    };
  }

  /// Tests the distinct items one after the other, so that one request makes one query at a time.
  private static <T> Future<Set<T>> select(Stream<T> items, Function<T, Future<Boolean>> test) {
    Set<T> selected = new HashSet<>();
    return AsyncLoop.forEach(
            items.distinct().toList(),
            item -> test.apply(item).map(passes -> passes && selected.add(item)))
        .map(selected);
  }
}
