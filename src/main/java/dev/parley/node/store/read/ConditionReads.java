package dev.parley.node.store.read;

import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.Conditions.Part;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.retention.IndexedMessage;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Checks the preconditions of a send (optimistic concurrency): whether the sender's view of the
/// chat is current.
final class ConditionReads {

  private final Database database;
  private final GroupRows groups;
  private final RosterTracker roster;
  private final OpCursors cursors;
  private final PurgeFilter purged;
  private final Function<Address, Identity> identities;

  ConditionReads(
      Database database,
      RosterTracker roster,
      OpCursors cursors,
      PurgeFilter purged,
      Function<Address, Identity> identities) {
    this.database = database;
    this.groups = new GroupRows(database, purged::coversChat);
    this.roster = roster;
    this.cursors = cursors;
    this.purged = purged;
    this.identities = identities;
  }

  Conditions.Changed check(Conditions.Check asked) {
    Hash chat = asked.chat();
    // Leave a retry to the writer. After the error moved_on, the client would resend an erased
    // message.
    if (has(chat, asked.message())
        || DirectiveRows.isErased(database, asked.message(), asked.author(), chat)) {
      return new Conditions.Changed(List.of());
    }
    Conditions believed = asked.conditions();
    List<Part> changed = new ArrayList<>();
    if (!asked.inDialog()) {
      groups.requireMember(chat, asked.author());
      if (hasOpsAfter(chat, believed.ops())) {
        changed.add(Part.OPS);
      }
    }
    Hash network = roster.current().id();
    if (network != null && hasOpsAfter(network, believed.roster())) {
      changed.add(Part.ROSTER);
    }
    if (believed.identities().stream().anyMatch(this::hasNewer)) {
      changed.add(Part.IDENTITIES);
    }
    if (believed.record() != null && !isServed(chat, believed.record())) {
      changed.add(Part.RECORD);
    }
    return new Conditions.Changed(changed);
  }

  private boolean has(Hash chat, Hash message) {
    byte[] seen = database.get(Column.SEEN_MSG, message.view());
    return seen != null && MessageKeys.chatOf(IndexEntry.of(seen).keyPrefix()).equals(chat);
  }

  /// Whether a message is stored and not purged. A purged one is hidden even before its deletion.
  private boolean isServed(Hash chat, Hash message) {
    if (!purged.isHiding()) {
      return has(chat, message);
    }
    IndexedMessage held = IndexedMessage.find(database, message);
    return held != null && held.message().chat().equals(chat) && !purged.hides(held.message());
  }

  private boolean hasOpsAfter(Hash chat, @Nullable Bytes cursor) {
    return cursor != null && cursors.isBehind(chat, cursor);
  }

  private boolean hasNewer(Conditions.Known known) {
    Identity stored = identities.apply(known.user());
    return stored != null && stored.version().compareTo(known.version()) > 0;
  }
}
