package dev.parley.node.store.purge;

import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A set of purges and account deletions, and the records that they cover. Coverage depends only on
/// signed data, not on HLC timestamps, the clock or arrival order, so nodes with the same records
/// delete and reject the same ones. Immutable.
public final class Purges {

  /// The store lookups that a purge of strangers depends on.
  public interface Context {

    /// Whether the key has no authorized add in the roster.
    boolean isStranger(Address key);

    @Nullable MemberOp create(Hash chat);
  }

  public static final Purges NONE = new Purges(List.of(), Map.of());

  /// A sentinel before every signed time.
  private static final long NEVER = Long.MIN_VALUE;

  /// How long after its signed time a purge of strangers reaches: a hostile node can date records
  /// 50 seconds ahead. A newcomer loses nothing by that, since it is no stranger once its join is
  /// here.
  static final long STRANGERS_AHEAD_MS = 60_000;

  private final List<MemberOp> ops;
  private final Map<Address, Long> deletedAccounts;

  /// The ids of messages, and the purge ids of files.
  private final Set<Hash> named = new HashSet<>();

  private final Set<Hash> chats = new HashSet<>();

  /// For each author that an admin has purged, the last signed time that is covered.
  private final Map<Address, Long> authors = new HashMap<>();

  private final long strangersUntil;

  /// Loads the purges and account deletions that are in force.
  public static Purges of(RosterRows roster) {
    return new Purges(roster.purges(), roster.deletedAccounts());
  }

  private Purges(List<MemberOp> ops, Map<Address, Long> deletedAccounts) {
    this.deletedAccounts = deletedAccounts;
    this.ops = List.copyOf(ops);
    long strangers = NEVER;
    for (MemberOp op : ops) {
      long signed = op.signed().originTs();
      named.addAll(op.terms().ids(Term.RECORDS));
      chats.addAll(op.terms().ids(Term.CHATS));
      chats.remove(op.chat());
      op.terms().addresses(Term.AUTHORS).forEach(key -> authors.merge(key, signed, Math::max));
      if (op.terms().has(Term.STRANGERS)) {
        strangers = Math.max(strangers, signed + STRANGERS_AHEAD_MS);
      }
    }
    strangersUntil = strangers;
  }

  public boolean isEmpty() {
    return ops.isEmpty() && deletedAccounts.isEmpty();
  }

  public boolean covers(SignedRecord record, Context context) {
    if (isEmpty()) {
      return false;
    }
    return switch (record) {
      case MemberOp op -> coversOp(op, context);
      case Message message when named.contains(message.key()) || chats.contains(message.chat()) ->
          true;
      case FileRecord file
          when named.contains(file.ref().purgeId()) || chats.contains(file.chat()) ->
          true;
      case ReadMark mark when chats.contains(mark.chat()) -> true;
      case Message _, FileRecord _, ReadMark _, Identity _ ->
          isOfPurgedAuthor(record) || isOfStranger(record, context);
    };
  }

  private boolean isOfPurgedAuthor(SignedRecord record) {
    long signed = record.signed().originTs();
    if (!(record instanceof Message message) || message.directive().isErasable()) {
      return signed <= coveredUntil(record.author());
    }
    // An account deletion spares addressed messages, since other people need the keys in grants. It
    // also spares erasures, which devices that were offline have yet to apply.
    return signed <= authors.getOrDefault(record.author(), NEVER)
        || message.directive().to().stream().anyMatch(to -> signed <= coveredUntil(complement(to)));
  }

  private long coveredUntil(Address author) {
    return Math.max(
        authors.getOrDefault(author, NEVER), deletedAccounts.getOrDefault(author, NEVER));
  }

  /// Inverts all bits. A message that holds a copy of a user's record is addressed to that user's
  /// complement.
  private static Address complement(Address address) {
    byte[] bytes = address.view().clone();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    return Address.of(bytes);
  }

  /// Whether a purge covers an op. A surviving group keeps all its ops, since deleting a removal
  /// would readmit its target.
  private boolean coversOp(MemberOp op, Context context) {
    if (chats.contains(op.chat())) {
      return true;
    }
    if (!isOfStranger(op, context) || op.chat().equals(ops.getFirst().chat())) {
      return false;
    }
    MemberOp create = op.type() == OpType.CREATE ? op : context.create(op.chat());
    return create == null || isOfStranger(create, context);
  }

  /// Whether a purge of strangers covers a record. Records signed later are exempt, so a later join
  /// may arrive in any order.
  private boolean isOfStranger(SignedRecord record, Context context) {
    return record.signed().originTs() <= strangersUntil && context.isStranger(record.author());
  }

  /// Returns an id for each purge and for each deleted key, by which completed sweeps are recorded.
  Set<Hash> ids() {
    return Stream.concat(
            ops.stream().map(MemberOp::key), deletedAccounts.entrySet().stream().map(Purges::idOf))
        .collect(Collectors.toSet());
  }

  private static Hash idOf(Map.Entry<Address, Long> deleted) {
    return Hash.of(
        ByteBuffer.allocate(Hash.LENGTH)
            .put(deleted.getKey().view())
            .putLong(deleted.getValue())
            .array());
  }

  Stream<Hash> idsOfStrangerPurges() {
    return ops.stream().filter(op -> op.terms().has(Term.STRANGERS)).map(MemberOp::key);
  }

  Purges without(Set<Hash> ids) {
    Map<Address, Long> accounts = new HashMap<>(deletedAccounts);
    accounts.entrySet().removeIf(deleted -> ids.contains(idOf(deleted)));
    return new Purges(ops.stream().filter(op -> !ids.contains(op.key())).toList(), accounts);
  }

  /// Returns what to sweep next. Purges come first, since a flood of account deletions could keep
  /// restarting a shared sweep.
  Purges nextSweep() {
    return ops.isEmpty() ? this : new Purges(ops, Map.of());
  }

  Set<Hash> named() {
    return named;
  }

  Set<Hash> chats() {
    return chats;
  }

  boolean coversStrangers() {
    return strangersUntil != NEVER;
  }

  /// Whether the purges cover records of this author, in any chat.
  boolean coversAuthor(Address key, Context context) {
    return coveredUntil(key) != NEVER || coversStrangers() && context.isStranger(key);
  }

  /// Whether any purge selects records by author, and so can affect any chat.
  boolean coversByAuthor() {
    return coversStrangers() || !authors.isEmpty() || !deletedAccounts.isEmpty();
  }
}
