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

/** A query to the store. */
public sealed interface Query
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
        Query.UpkeepOf,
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

  /**
   * Messages of a chat. The reply is {@link MessagesPage}. Fails with {@link Refusal#NOT_MEMBER} if
   * the reader may not see the group, whether or not it exists.
   *
   * @param reader the user who asks
   * @param chat which chat
   * @param peer the other user of a dialog
   * @param range which of its messages
   * @param addressee asks for the messages that are addressed to this user; null for all others
   */
  record Messages(
      Address reader,
      Hash chat,
      @Nullable Address peer,
      MessageRange range,
      @Nullable Address addressee)
      implements Query {
    public Messages(Address reader, Hash chat, @Nullable Address peer, MessageRange range) {
      this(reader, chat, peer, range, null);
    }
  }

  /**
   * A user's conversations, latest activity first. The reply is {@link ConversationsPage}.
   *
   * @param only which of them
   * @param after the cursor of an earlier page, null for the first
   */
  record Conversations(Address user, InboxFilter only, int limit, @Nullable Bytes after)
      implements Query {}

  /**
   * Filters a user's events to those that should trigger a push. The reply is {@link
   * Notification.Notices}.
   */
  record ShouldNotify(Address user, List<Notification> notifications) implements Query {}

  /**
   * The members of a group by address. The reply is {@link MembersPage}. Fails with {@link
   * Refusal#NOT_MEMBER} as {@link Messages} does.
   *
   * @param after the last address of an earlier page, null for the first
   */
  record Members(Address reader, Hash chat, int limit, @Nullable Address after) implements Query {}

  /**
   * The ops of a group that matter to clients. The reply is {@link GroupOpsPage}. Fails with {@link
   * Refusal#NOT_MEMBER} as {@link Messages} does.
   *
   * @param after the {@link GroupOpsPage#cursor} of an earlier page, null for the first
   */
  record GroupOps(Address reader, Hash chat, int limit, @Nullable Bytes after) implements Query {}

  /**
   * The listed ops with these ids and then their ancestors, nearest first. The reply is {@link
   * GroupOpsPage}. Only members may ask.
   */
  record Ancestors(Address reader, Hash chat, int limit, List<Hash> ids) implements Query {}

  /**
   * The invitations of a group that have no terminator, by address. The reply is {@link
   * Invitation.Page}. Only admins get those of others. Fails with {@link Refusal#NOT_MEMBER} as
   * {@link Messages} does.
   *
   * @param after the last address of an earlier page, null for the first
   */
  record Invitations(Address reader, Hash chat, int limit, @Nullable Address after)
      implements Query {}

  /**
   * Looks up the invitations of a link's key, including invalid ones. The reply is {@link
   * Invitation.Offer}.
   *
   * @param group the first 16 or more bytes of a group's id; null to search only the roster
   */
  record InvitationOf(Address key, @Nullable Bytes group) implements Query {}

  /**
   * The listed groups by id. The reply is {@link ListedGroup.Page}.
   *
   * @param after the last id of an earlier page, null for the first
   */
  record ListedGroups(Address reader, int limit, @Nullable Hash after) implements Query {}

  /** One listed group. The reply is a {@link ListedGroup.Page} that is empty if there is none. */
  record ListedGroupOf(Address reader, Hash chat) implements Query {}

  /**
   * Queries the pending maintenance ops of a node's listed groups. The reply is {@link
   * ListedGroup.Upkeep}.
   *
   * @param chats null for all; groups that the node does not maintain are skipped
   */
  record UpkeepOf(Address node, @Nullable List<Hash> chats) implements Query {}

  /** The roster of the node's network. The reply is {@link RosterSummary}. */
  record CurrentRoster() implements Query {}

  /** Looks up the roster status of these keys. The reply is {@link RosterStatus.Page}. */
  record RosterStatusesOf(List<Address> keys) implements Query {}

  /**
   * Queries whether a key is a former user of the private network. The reply is a {@link Boolean}.
   */
  record IsFormerPerson(Address key) implements Query {}

  /** The HLC timestamp of the newest message. The reply is a {@link Long}; 0 if there is none. */
  record NewestMessage() implements Query {}

  /**
   * Asks which records the store is missing. The reply is the same query with only those. Messages
   * and files must be the user's own.
   *
   * @param live empty in the question. In the response: the files whose bytes the node should have
   */
  record MissingRecords(
      Address user, List<Hash> messages, List<Hash> ops, List<Hash> files, List<LiveFile> live)
      implements Query {}

  /** How many bytes a user stores. The reply is a {@link Long}. */
  record StoredBy(Address user) implements Query {}

  /** The time by which records expire, in Unix milliseconds. The reply is a {@link Long}. */
  record ConfirmedTime() implements Query {}

  /**
   * The authors who store the most. The reply is {@link Storage}.
   *
   * @param only their status in the roster; null for any
   */
  record LargestAuthors(int limit, @Nullable RosterStatus only) implements Query {}

  /**
   * The groups that a key has created and that no other person of the network has used, by id. The
   * reply is {@link Storage.Groups}.
   *
   * @param after the {@link Storage.Groups#next} of an earlier page, null for the first
   */
  record UnusedGroups(Address creator, int limit, @Nullable Hash after) implements Query {}

  /** A group's kind. The reply is {@link OptionalReply.Kind}. */
  record KindOf(Hash chat) implements Query {}

  /** A user's identity. The reply is {@link OptionalReply.Profile}. */
  record IdentityOf(Address user) implements Query {}

  /**
   * Whether the identity of a member of the private network ends with these bytes. The reply is a
   * {@link Boolean}.
   *
   * @param except a member to ignore
   * @param maxKeys how many keys of the roster are examined at most
   */
  record HasIdentitySuffix(Bytes suffix, @Nullable Address except, int maxKeys) implements Query {}

  /**
   * A live file. The reply is {@link OptionalReply.File}.
   *
   * @param reader who asks: its author, or a user who may read its chat; null for the node itself
   */
  record FileOf(FileRef ref, @Nullable Address reader) implements Query {}

  /**
   * All live files. The reply is {@link LiveFile.Page}.
   *
   * @param after the {@link LiveFile.Page#next} of an earlier page, null for the first
   */
  record LiveFiles(@Nullable FileRef after, int limit) implements Query {}

  /** The records of all users that have reached the node after a cursor, in that order. */
  record Arrivals(String after) implements Query {

    /**
     * A page of the arrival log.
     *
     * @param cursor the position after this page; null if the store does not know {@code after}
     * @param more whether the next page is available immediately
     */
    public record Page(List<SignedRecord> records, @Nullable String cursor, boolean more) {}
  }

  /** Statistics of the store. The reply is {@link StoreStats}. */
  record Stats() implements Query {}

  /** The condition of the store. The reply is {@link StoreCondition}. */
  record Condition() implements Query {}

  /** Queries the readiness for disaster recovery. The reply is {@link RecoveryState}. */
  record Recovery() implements Query {}

  /**
   * Asks which writes the store does not show yet. The reply is the same query with only those. An
   * op must have taken effect, and may be anybody's. Other records must be the user's own.
   */
  record MissingWrites(Address user, List<Write> writes) implements Query {}

  /**
   * Identifies a write, for read-your-writes consistency.
   *
   * @param version the minimum version of a record that supersedes it; 0 if none can
   */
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
