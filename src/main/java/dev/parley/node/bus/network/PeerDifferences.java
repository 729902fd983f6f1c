package dev.parley.node.bus.network;

import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.util.List;

/**
 * The differences between this node's replica and a peer's.
 *
 * @param fromMs older messages were not compared, because they may have expired
 * @param toMs newer records were not compared, because they may still be in transit
 * @param records some records that differ, newest day first
 * @param complete whether {@code records} lists all differences
 */
public record PeerDifferences(
    long fromMs,
    long toMs,
    List<DomainDifference> domains,
    List<RecordDifference> records,
    boolean complete) {

  public PeerDifferences {
    domains = List.copyOf(domains);
    records = List.copyOf(records);
  }

  /**
   * The records of a domain on both sides.
   *
   * @param days the days that differ
   */
  public record DomainDifference(Domain domain, long here, long there, List<DayCounts> days) {

    public DomainDifference {
      days = List.copyOf(days);
    }
  }

  /**
   * How many records of a day each side has.
   *
   * @param day days since 1970
   */
  public record DayCounts(int day, long here, long there) {}

  /**
   * A record that differs.
   *
   * @param timeMs when it was written
   * @param here whether this node has it
   * @param there whether the peer has it; if both have it, their copies differ
   */
  public record RecordDifference(
      Domain domain, Hash key, long timeMs, boolean here, boolean there) {}
}
