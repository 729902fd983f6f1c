package dev.parley.protocol;

/**
 * The name of a file. Two authors who name the same file id have two files, which share nothing.
 *
 * @param id the hash of the file's list of pieces
 */
public record FileRef(Address author, Hash id) implements Comparable<FileRef> {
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
