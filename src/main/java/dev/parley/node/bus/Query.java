package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A query to the store. Each needs a handler in `StoreReads` or `SyncReads`.
///
/// @param <R> the type of the reply
public sealed interface Query<R>
    permits Query.Messages,
        Query.Conversations,
        Query.ShouldNotify,
        Query.Members,
        Query.GroupOps,
        Query.Ancestors,
        Query.Invitations,
        Query.InvitationOf,
        Query.ListedGroups,
        Query.ListedGroupOf,
        Query.MaintenanceOf,
        Query.CurrentRoster,
        Query.RosterStatusesOf,
        Query.StoredBy,
        Query.ConfirmedTime,
        Query.LargestAuthors,
        Query.UnusedGroups,
        Query.MissingWrites,
        Query.KindOf,
        Query.IdentityOf,
        Query.HasIdentitySuffix,
        Query.FileOf,
        Query.LiveFiles,
        Query.Arrivals,
        Query.Stats,
        Query.Condition,
        Query.Recovery,
        Query.IsFormerPerson,
        Query.NewestMessage,
        Query.MissingRecords,
        Compare,
        Conditions.Check,
        RosterQuery,
        SyncQuery {

  /// Messages of a chat. Fails with [Refusal#NOT_MEMBER] if the reader may not see the group,
  /// whether or not it exists.
  ///
  /// @param reader the user who asks
  /// @param chat which chat
  /// @param peer the other user of a dialog
  /// @param range which of its messages
  /// @param addressee asks for the messages that are addressed to this user; null for all others
  record Messages(
      Address reader,
      Hash chat,
      @Nullable Address peer,
      MessageRange range,
      @Nullable Address addressee)
      implements Query<MessagesPage> {
    public Messages(Address reader, Hash chat, @Nullable Address peer, MessageRange range) {
      this(reader, chat, peer, range, null);
    }
  }

  /// A user's conversations, latest activity first.
  ///
  /// @param only which of them
  /// @param after the cursor of an earlier page, null for the first
  record Conversations(Address user, InboxFilter only, int limit, @Nullable Bytes after)
      implements Query<ConversationsPage> {}

  /// Filters a user's events to those that should trigger a push.
  record ShouldNotify(Address user, List<Notification> notifications)
      implements Query<Notification.Notices> {}

  /// The members of a group by address. Fails with [Refusal#NOT_MEMBER] as [Messages] does.
  ///
  /// @param after the last address of an earlier page, null for the first
  record Members(Address reader, Hash chat, int limit, @Nullable Address after)
      implements Query<MembersPage> {}

  /// The ops of a group that matter to clients. Fails with [Refusal#NOT_MEMBER] as [Messages] does.
  ///
  /// @param after the [GroupOpsPage#cursor] of an earlier page, null for the first
  record GroupOps(Address reader, Hash chat, int limit, @Nullable Bytes after)
      implements Query<GroupOpsPage> {}

  /// The listed ops with these ids and then their ancestors, nearest first. Only members may ask.
  record Ancestors(Address reader, Hash chat, int limit, List<Hash> ids)
      implements Query<GroupOpsPage> {}

  /// The invitations of a group that have no terminator, by address. Only admins get those of
  /// others. Fails with [Refusal#NOT_MEMBER] as [Messages] does.
  ///
  /// @param after the last address of an earlier page, null for the first
  record Invitations(Address reader, Hash chat, int limit, @Nullable Address after)
      implements Query<Invitation.Page> {}

  /// Looks up the invitations of a link's key, including invalid ones.
  ///
  /// @param group the first 16 or more bytes of a group's id; null to search only the roster
  record InvitationOf(Address key, @Nullable Bytes group) implements Query<Invitation.Offer> {}

  /// The listed groups by id.
  ///
  /// @param after the last id of an earlier page, null for the first
  record ListedGroups(Address reader, int limit, @Nullable Hash after)
      implements Query<ListedGroup.Page> {}

  /// One listed group. The page is empty if there is none.
  record ListedGroupOf(Address reader, Hash chat) implements Query<ListedGroup.Page> {}

  /// Queries the pending maintenance ops of a node's listed groups.
  ///
  /// @param chats null for all; groups that the node does not maintain are skipped
  record MaintenanceOf(Address node, @Nullable List<Hash> chats)
      implements Query<ListedGroup.Maintenance> {}

  /// The roster of the node's network.
  record CurrentRoster() implements Query<RosterSummary> {}

  /// Looks up the roster status of these keys.
  record RosterStatusesOf(List<Address> keys) implements Query<RosterStatus.Page> {}

  /// Queries whether a key is a former user of the private network.
  record IsFormerPerson(Address key) implements Query<Boolean> {}

  /// The HLC timestamp of the newest message. It is 0 if there is none.
  record NewestMessage() implements Query<Long> {}

  /// Asks which records the store is missing. The reply is the same query with only those. Messages
  /// and files must be the user's own.
  ///
  /// @param live empty in the question. In the response: the files whose bytes the node should have
  record MissingRecords(
      Address user, List<Hash> messages, List<Hash> ops, List<Hash> files, List<LiveFile> live)
      implements Query<MissingRecords> {}

  /// How many bytes a user stores.
  record StoredBy(Address user) implements Query<Long> {}

  /// The time by which records expire, in Unix milliseconds.
  record ConfirmedTime() implements Query<Long> {}

  /// The authors who store the most.
  ///
  /// @param only their status in the roster; null for any
  record LargestAuthors(int limit, @Nullable RosterStatus only) implements Query<Storage> {}

  /// The groups that a key has created and that no other person of the network has used, by id.
  ///
  /// @param after the [Storage.Groups#next] of an earlier page, null for the first
  record UnusedGroups(Address creator, int limit, @Nullable Hash after)
      implements Query<Storage.Groups> {}

  /// A group's kind.
  record KindOf(Hash chat) implements Query<OptionalReply.Kind> {}

  /// A user's identity.
  record IdentityOf(Address user) implements Query<OptionalReply.Profile> {}

  /// Whether the identity of a member of the private network ends with these bytes.
  ///
  /// @param except a member to ignore
  /// @param maxKeys how many keys of the roster are examined at most
  record HasIdentitySuffix(Bytes suffix, @Nullable Address except, int maxKeys)
      implements Query<Boolean> {}

  /// A live file.
  ///
  /// @param reader who asks: its author, or a user who may read its chat; null for the node itself
  record FileOf(FileRef ref, @Nullable Address reader) implements Query<OptionalReply.File> {}

  /// All live files.
  ///
  /// @param after the [LiveFile.Page#next] of an earlier page, null for the first
  record LiveFiles(@Nullable FileRef after, int limit) implements Query<LiveFile.Page> {}

  /// The records of all users that have reached the node after a cursor, in that order.
  ///
  /// @param after null for the start of the arrival log
  record Arrivals(@Nullable String after) implements Query<Arrivals.Page> {

    /// A record, and the position after it.
    ///
    /// @param isHidden whether the record is a message whose author may not write in its group
    public record Entry(SignedRecord record, String cursor, boolean isHidden) {}

    /// A page of the arrival log.
    ///
    /// @param cursor the position after this page; null if the store does not know `after`
    /// @param more whether the next page is available immediately
    public record Page(List<Entry> entries, @Nullable String cursor, boolean more) {}
  }

  /// Statistics of the store.
  record Stats() implements Query<StoreStats> {}

  /// The condition of the store.
  record Condition() implements Query<StoreCondition> {}

  /// Queries the readiness for disaster recovery.
  record Recovery() implements Query<RecoveryState> {}

  /// Asks which writes the store does not show yet. The reply is the same query with only those. An
  /// op must have taken effect, and may be anybody's. Other records must be the user's own.
  record MissingWrites(Address user, List<Write> writes) implements Query<MissingWrites> {}

  /// Identifies a write, for read-your-writes consistency.
  ///
  /// @param version the minimum version of a record that supersedes it; 0 if none can
  record Write(Domain domain, Hash key, long version) {

    public static Write of(SignedRecord record) {
      long version =
          switch (record.domain()) {
            case READS -> ((ReadMark) record).position();
            case IDENTITY -> record.signed().originTs();
            case MESSAGES, MEMBERS, FILES -> 0;
          };
      return new Write(record.domain(), record.key(), version);
    }
  }
}
