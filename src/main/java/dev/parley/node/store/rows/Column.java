package dev.parley.node.store.rows;

import dev.parley.node.store.db.DatabaseLayout;
import dev.parley.node.store.db.DatabaseLayout.Family;
import dev.parley.node.store.inbox.InboxKeys;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.Domain;
import java.util.List;

/// The column families, with the length of the key prefix that their bloom filters use.
public enum Column implements Family {
  /// `prefix[33] hlc[8] msg_id[32]` to [MessageValue]: see [MessageKeys].
  MESSAGES(MessageKeys.PREFIX_LENGTH),
  /// `msg_id[32]` to an [IndexEntry] with [MessageKeys#indexed].
  SEEN_MSG(2),
  /// `domain[1] hlc[8] key[32]` to `fingerprint[8]`: every record in time order.
  TIMELINE(0),
  /// `chat[32]` of a group to its [GroupRow].
  CHATS_META(0),
  /// Conversations of a user: see [InboxKeys].
  USER_INBOX(0),
  /// Ops of a group, and the rows derived from them: see [GroupKeys].
  MEMBERS(32),
  /// `op_id[32]` to an [IndexEntry] with `chat[32]`.
  SEEN_MEMBER(2),
  /// `user[20]` to the encoded record.
  IDENTITY(0),
  /// `key[32]` to an [IndexEntry] with `user[20]`.
  SEEN_IDENTITY(2),
  /// `user[20] chat[32]` to the encoded record.
  READS(20),
  /// `key[32]` to an [IndexEntry] with `user[20] chat[32]`.
  SEEN_READ(2),
  /// `chat[32]` of groups whose derived rows do not reflect all their ops yet.
  REPLAYS(0),
  /// `number[8]` to an [Arrival]: the newest records in the order of their arrival.
  ARRIVALS(0),
  /// How many bytes each author stores: see [AuthorKeys].
  AUTHORS(0),
  /// The records of files, encoded: see [FileRows].
  FILES(FileRows.PREFIX),
  /// `key[32]` to an [IndexEntry] with the key of the row in [#FILES].
  SEEN_FILE(2),
  /// The index of `to`, `erases` and `until`: see [DirectiveRows].
  DIRECTIVES(DirectiveRows.PREFIX),
  /// The inner nodes of the Merkle trees, and their journal: see [DigestKeys].
  DIGESTS(0);

  /// The database of the network's records. A new format needs a migration.
  public static final DatabaseLayout LAYOUT = new DatabaseLayout(13, List.of(values()));

  private final int prefixLength;

  Column(int prefixLength) {
    this.prefixLength = prefixLength;
  }

  @Override
  public int prefixLength() {
    return prefixLength;
  }

  @Override
  public int insertHintLength() {
    return switch (this) {
      case MESSAGES -> MessageKeys.PREFIX_LENGTH;
      case AUTHORS -> 1 + Address.LENGTH;
      default -> 0;
    };
  }

  @Override
  public boolean isRebuiltAtStart() {
    return this == DIGESTS;
  }

  /// The column that indexes a domain's records by key.
  public static Column seen(Domain domain) {
    return switch (domain) {
      case MESSAGES -> SEEN_MSG;
      case MEMBERS -> SEEN_MEMBER;
      case IDENTITY -> SEEN_IDENTITY;
      case READS -> SEEN_READ;
      case FILES -> SEEN_FILE;
    };
  }
}
