package dev.parley.protocol.records;

import java.util.List;

/// The settings that the admins of a private network choose for all its nodes. 0 means forever, or
/// no limit.
///
/// @param messageDays how long nodes keep messages
/// @param fileDays how long nodes keep files; here 0 means as long as messages
/// @param quota how many bytes each person may store
/// @param largestFile in bytes
public record NetworkSettings(long messageDays, long fileDays, long quota, long largestFile) {

  public static final NetworkSettings DEFAULTS =
      new NetworkSettings(365, 0, 1_000_000_000L, 100L << 20);

  /// The terms that a configure op uses for network settings.
  public static final List<Term> TERMS =
      List.of(Term.MESSAGE_DAYS, Term.FILE_DAYS, Term.QUOTA, Term.LARGEST_FILE);

  /// How many days nodes keep files; 0 forever.
  public long effectiveFileDays() {
    return fileDays == 0 ? messageDays : fileDays;
  }

  /// Returns these settings with a configure op's terms applied.
  public NetworkSettings with(Terms terms) {
    return new NetworkSettings(
        terms.number(Term.MESSAGE_DAYS).orElse(messageDays),
        terms.number(Term.FILE_DAYS).orElse(fileDays),
        terms.number(Term.QUOTA).orElse(quota),
        terms.number(Term.LARGEST_FILE).orElse(largestFile));
  }
}
