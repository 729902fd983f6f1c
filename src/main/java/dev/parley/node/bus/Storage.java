package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Storage usage by author: the response to [Query.LargestAuthors].
///
/// @param total the bytes of all authors
/// @param strangers the bytes of authors without an authorized add in the roster
/// @param authors in descending order of usage
public record Storage(long total, long strangers, List<Author> authors) {

  /// The joins that invite links sign normally take less space than this; more suggests abuse.
  public static final long ORDINARY_JOIN_BYTES = 1_000_000;

  /// An author, and the bytes of all records that the author has signed.
  public record Author(Address address, long bytes, RosterStatus rosterStatus) {}

  /// A group, with the values from which its id and its creator can be checked.
  public record Group(Hash chat, ChatKind kind, Bytes nonce) {}

  /// The response to [Query.UnusedGroups].
  ///
  /// @param next null after the last page; a page before it may be empty
  public record Groups(List<Group> groups, @Nullable Hash next) {}

  public Storage {
    authors = List.copyOf(authors);
  }
}
