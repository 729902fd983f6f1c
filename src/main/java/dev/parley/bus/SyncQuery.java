package dev.parley.bus;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.util.List;

/**
 * A query from sync to the store.
 *
 * @param <A> the type of the answer
 */
public sealed interface SyncQuery<A extends SyncAnswer> extends Query {

  /** The time before which messages are deleted. */
  record Cutoff() implements SyncQuery<SyncAnswer.Cutoff> {}

  /** The roots and counts of all trees. */
  record Roots() implements SyncQuery<SyncAnswer.Roots> {}

  /** The 256 inner nodes of a tree. */
  record Level1(Domain domain) implements SyncQuery<SyncAnswer.Hashes> {}

  /**
   * The 256 leaves below each of some inner nodes.
   *
   * @param parents numbers of the inner nodes, one byte each
   */
  record Leaves(Domain domain, Bytes parents) implements SyncQuery<SyncAnswer.Hashes> {}

  /** The items in some buckets, without messages from before the cutoff or from the future. */
  record Items(Domain domain, List<Integer> buckets, long cutoffMs)
      implements SyncQuery<SyncAnswer.Items> {

    public Items {
      buckets = List.copyOf(buckets);
    }
  }

  /** Records by key, as many as exist and fit into {@code maxBytes}. */
  record ByKey(Domain domain, List<Hash> keys, int maxBytes)
      implements SyncQuery<SyncAnswer.Records> {

    public ByKey {
      keys = List.copyOf(keys);
    }
  }

  /** The digests of the days in a span. */
  record Days(Domain domain, Span span) implements SyncQuery<SyncAnswer.Days> {}

  /** The short keys, salted, of the records that some days have within a span. */
  record ShortKeys(Domain domain, List<Integer> days, Span span, Bytes salt)
      implements SyncQuery<SyncAnswer.ShortKeys> {

    public ShortKeys {
      days = List.copyOf(days);
    }
  }

  /**
   * Records by short key, in (hlc, key) order. The search begins after the position {@code after}
   * and wraps around to the start.
   *
   * @param keyBits how many of the highest bits of the keys are given; the others are zero
   * @param after hlc and key of a record, empty for none
   */
  record ByShortKey(
      Domain domain,
      List<Integer> days,
      Span span,
      Bytes salt,
      long[] shortKeys,
      int keyBits,
      Bytes after,
      int maxBytes)
      implements SyncQuery<SyncAnswer.Records> {

    public ByShortKey {
      days = List.copyOf(days);
    }
  }

  /**
   * The records of a day in (hlc, key) order.
   *
   * @param after hlc and key of the record after which the answer begins, empty for none
   */
  record Day(Domain domain, int day, Span span, Bytes after, int maxBytes)
      implements SyncQuery<SyncAnswer.Records> {}

  /** The position of the newest record of a span. */
  record Newest(Domain domain, Span span) implements SyncQuery<SyncAnswer.Newest> {}

  /** A range of stamps; the end is exclusive. */
  record Span(long fromMs, long toMs) {

    /** The part of the span that is compared in a domain: only messages expire. */
    public Span in(Domain domain) {
      return domain == Domain.MESSAGES ? this : new Span(0, toMs);
    }

    public boolean contains(long hlc) {
      long ms = Hlc.physicalMs(hlc);
      return ms >= fromMs && ms < toMs;
    }
  }
}
