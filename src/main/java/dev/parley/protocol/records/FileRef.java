package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;

/**
 * The name of a file. Two authors who name the same file id have two files, which share nothing.
 *
 * @param id the hash of the file's list of pieces
 */
public record FileRef(Address author, Hash id) implements Comparable<FileRef> {
  /**
   * How a purge names the file. With the file id alone, a spammer could make an admin purge the
   * file of somebody else, by naming it in a message.
   */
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
