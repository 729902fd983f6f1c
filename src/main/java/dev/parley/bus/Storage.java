package dev.parley.bus;

import dev.parley.protocol.Address;
import java.util.List;

/**
 * Who stores how much: the answer to {@link Query.LargestAuthors}.
 *
 * @param total the bytes of all authors
 * @param strangers the bytes of those who have no add that counts in the roster
 * @param authors the largest first
 */
public record Storage(long total, long strangers, List<Author> authors) {

  /** An author, and the bytes of all records that the author has signed. */
  public record Author(Address address, long bytes, Standing standing) {}

  public Storage {
    authors = List.copyOf(authors);
  }
}
