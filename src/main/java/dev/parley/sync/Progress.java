package dev.parley.sync;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;

/**
 * Remembers how far each day was streamed, so that a stream can be resumed with another peer or
 * after a restart. A wrong mark costs time but no records, because the digests are compared again
 * after each stream. For one loop only.
 */
public interface Progress {

  /** All days that one answer can name, in all domains. */
  int MAX_MARKS = 4 * SyncCodec.MAX_DAYS;

  /**
   * The last stored record of a stream.
   *
   * @param position its hlc and key
   * @param count how many records are stored up to it
   */
  record Mark(Bytes position, int count) {}

  /** The mark of a day; null if there is none. */
  Mark load(Domain domain, int day);

  void save(Domain domain, int day, Mark mark);

  void forget(Domain domain, int day);
}
