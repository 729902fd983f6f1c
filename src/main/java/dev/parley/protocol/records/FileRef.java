package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;

/// The name of a file. Two authors who name the same file id have two files, which share nothing.
///
/// @param id the hash of the file's list of pieces
public record FileRef(Address author, Hash id) implements Comparable<FileRef> {
  /// Returns the id by which a purge references the file. It includes the author, or a spammer
  /// could trick an admin into purging another user's file.
  public Hash purgeId() {
    return Ids.fileRef(author, id);
  }

  @Override
  public int compareTo(FileRef other) {
    int byAuthor = author.compareTo(other.author);
    return byAuthor != 0 ? byAuthor : id.compareTo(other.id);
  }

  @Override
  public String toString() {
    return author + "/" + id;
  }
}
