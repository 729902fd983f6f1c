package dev.parley.node.store.events;

import dev.parley.base.LogThrottle;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.events.Event;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.inbox.DialogRows;
import dev.parley.node.store.inbox.InboxChats;
import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.NodeIdCache;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Tag;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.MentionHint;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the event for an arrival from the stored record.
final class EventReads {

  private static final Logger LOG = LoggerFactory.getLogger(EventReads.class);

  private final Database database;
  private final GroupRows groups;
  private final RosterRows roster;
  private final InboxChats chats;
  private final NodeIdCache origins = new NodeIdCache();
  private final LogThrottle failureLog = LogThrottle.oncePerMinute();

  EventReads(Database database) {
    this.database = database;
    groups = new GroupRows(database);
    roster = new RosterRows(database);
    chats = new InboxChats(database);
  }

  /// Creates a subscriber with the groups whose events the user currently receives.
  Subscriber subscriber(Address user) {
    Set<Hash> followed = chats.groups(user);
    if (roster.statusOf(user).isPerson()) {
      followed.add(roster.id());
    }
    return new Subscriber(user, followed);
  }

  /// The event of an arrival, without the receiver's role. Null if the record has expired, was
  /// replaced by a later one, is not visible to members, or cannot be decoded.
  ///
  /// @throws StoreException if the storage fails, since a later attempt may succeed
  @Nullable Event event(Arrival arrival) {
    try {
      return load(arrival);
    } catch (StoreException storageFailure) {
      throw storageFailure;
    } catch (RuntimeException e) {
      // Every attempt would fail in the same way, so no stream would ever get past this arrival.
      if (failureLog.tryAcquire()) {
        LOG.error("skipping the event of record {}, which cannot be read", arrival.key(), e);
      }
      return null;
    }
  }

  private @Nullable Event load(Arrival arrival) {
    byte[] seen = database.get(Column.seen(arrival.domain()), arrival.key().view());
    if (seen == null) {
      return null;
    }
    IndexEntry entry = IndexEntry.of(seen);
    return switch (arrival.domain()) {
      case MESSAGES -> message(arrival, entry);
      case MEMBERS -> {
        MemberOp op = groups.op(Hash.of(entry.keyPrefix()), arrival.key());
        yield op == null
            ? null
            : new Event(arrival.cursor(), op, op.kind(), null, null, arrival.isRestamping());
      }
      case READS -> read(arrival, entry);
      case IDENTITY -> identity(arrival, entry);
      case FILES -> null;
    };
  }

  /// The event for one user, null if that user gets none.
  ///
  /// @param coMembers the user's co-members by groups
  @Nullable Event event(Arrival arrival, Subscriber subscriber, Set<Address> coMembers) {
    Event event = event(arrival);
    boolean isOfCoMember =
        event != null && event.record() instanceof Identity it && coMembers.contains(it.author());
    if (event == null || !isOfCoMember && !recipients(event, arrival).test(subscriber)) {
      return null;
    }
    Role role = roleOf(event, subscriber);
    return subscriber.recordDeliveryIfNew(event, role) ? withRole(event, role) : null;
  }

  /// Selects the recipients of an event among the subscribers found by the tags of its arrival.
  Predicate<Subscriber> recipients(Event event, Arrival arrival) {
    if (event.record() instanceof Identity identity
        && roster.statusOf(identity.author()) == RosterStatus.WAITING) {
      return subscriber -> roster.statusOf(subscriber.user()) == RosterStatus.ADMIN;
    }
    return subscriber -> concerns(event, arrival, subscriber);
  }

  private boolean concerns(Event event, Arrival arrival, Subscriber subscriber) {
    Address user = subscriber.user();
    SignedRecord record = event.record();
    return switch (record.domain()) {
      case MESSAGES -> {
        Message message = (Message) record;
        boolean isInChat =
            event.kind() == ChatKind.DM
                ? user.equals(message.author()) || user.equals(message.peer())
                : subscriber.groups().contains(message.chat());
        Directive directive = message.directive();
        yield isInChat
            && (!directive.isAddressed()
                || directive.to().contains(user)
                || MentionHint.isForAll(message));
      }
      // A former member is no longer subscribed to the group, so only the user tag can match.
      case MEMBERS ->
          subscriber.groups().contains(((MemberOp) record).chat())
              || arrival.tag() == Tag.user(user);
      case READS ->
          user.equals(record.author())
              || (event.peer() == null
                  ? subscriber.groups().contains(((ReadMark) record).chat())
                  : user.equals(event.peer()));
      case IDENTITY ->
          user.equals(record.author())
              || subscriber.groups().contains(roster.id())
              || chats.isAccepted(user, Ids.dmChat(user, record.author()));
      case FILES -> false;
    };
  }

  /// The user's current role in the group of an op; null for non-members and for other events.
  @Nullable Role roleOf(Event event, Subscriber subscriber) {
    return event.record() instanceof MemberOp op ? groups.role(op.chat(), subscriber.user()) : null;
  }

  static Event withRole(Event event, @Nullable Role role) {
    return role == null
        ? event
        : new Event(
            event.cursor(), event.record(), event.kind(), event.peer(), role, event.isSilent());
  }

  private @Nullable Event message(Arrival arrival, IndexEntry entry) {
    byte[] key = MessageKeys.of(arrival.key(), entry);
    byte[] value = database.get(Column.MESSAGES, key);
    if (value == null) {
      return null;
    }
    Message message = MessageValue.read(key, value, origins::of);
    if (!isListed(message)) {
      return null;
    }
    boolean isSilent = arrival.isRestamping() || Visibility.isResponse(database, message);
    return new Event(arrival.cursor(), message, message.kind(), null, null, isSilent);
  }

  private boolean isListed(Message message) {
    if (message.kind() == ChatKind.DM) {
      return true;
    }
    if (message.directive().isAddressed()) {
      Group group = groups.group(message.chat());
      return group != null
          && group.kind() == message.kind()
          && (!MentionHint.isForAll(message)
              || groups.role(message.chat(), message.author()) == Role.ADMIN);
    }
    return Visibility.isVisible(database, message);
  }

  private @Nullable Event read(Arrival arrival, IndexEntry entry) {
    byte[] encoded = database.get(Column.READS, entry.keyPrefix());
    if (encoded == null) {
      return null;
    }
    ReadMark mark = (ReadMark) RecordCodec.decode(Domain.READS, encoded);
    if (!arrival.isOf(mark)) {
      return null;
    }
    Group group = groups.group(mark.chat());
    if (group == null) {
      Address peer = peer(mark);
      return peer == null ? null : new Event(arrival.cursor(), mark, ChatKind.DM, peer, null);
    }
    return group.kind() != ChatKind.NETWORK && groups.member(mark.chat(), mark.author()).isMember()
        ? new Event(arrival.cursor(), mark, group.kind(), null, null)
        : null;
  }

  private @Nullable Address peer(ReadMark mark) {
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      return DialogRows.seekLatest(rows, mark.chat())
          ? DialogRows.Latest.of(rows.key(), rows.value()).other(mark.author())
          : null;
    }
  }

  private @Nullable Event identity(Arrival arrival, IndexEntry entry) {
    byte[] encoded = database.get(Column.IDENTITY, entry.keyPrefix());
    if (encoded == null) {
      return null;
    }
    Identity identity = (Identity) RecordCodec.decode(Domain.IDENTITY, encoded);
    return arrival.isOf(identity) && isInNetwork(identity.author())
        ? new Event(arrival.cursor(), identity, null, null, null)
        : null;
  }

  /// Whether a key's identity is broadcast to the network. Strangers are excluded, since a hostile
  /// node could flood them; users who await approval are included, since admins need their names.
  private boolean isInNetwork(Address key) {
    RosterStatus rosterStatus = roster.statusOf(key);
    return roster.id() == null
        || rosterStatus != RosterStatus.STRANGER && rosterStatus != RosterStatus.FORMER;
  }
}
