package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The kinds of record. The ordinal is the number of the domain on the wire and on disk, so a new
/// one goes last. Code that differs by kind is a switch expression, which the compiler checks.
public enum Domain {
  MESSAGES("message"),
  MEMBERS("member"),
  IDENTITY("identity"),
  READS("read"),
  FILES("file");

  /// The highest number that a domain can ever have.
  public static final int LAST_POSSIBLE_NUMBER = 255;

  /// The order in which nodes send the domains. Messages come last: they depend on memberships, and
  /// are the most numerous.
  public static final List<Domain> SENDING_ORDER =
      Stream.of(values()).sorted(Comparator.comparing(domain -> domain == MESSAGES)).toList();

  private static final Domain[] ALL = values();

  private final String kind;

  Domain(String kind) {
    this.kind = kind;
  }

  /// The name in the third line of a signing string.
  public String kind() {
    return kind;
  }

  /// Whether the domain's records are subject to retention.
  public boolean expires() {
    return this == MESSAGES || this == FILES;
  }

  /// Whether this version has the domain; a peer of a later version may have more.
  public static boolean isKnown(int number) {
    return number >= 0 && number < ALL.length;
  }

  /// The domain with this [#kind].
  public static Domain ofKind(String kind) {
    for (Domain domain : ALL) {
      if (domain.kind.equals(kind)) {
        return domain;
      }
    }
    throw new MalformedException("type", "names no kind of record");
  }

  public static Domain of(int number) {
    if (!isKnown(number)) {
      throw new MalformedException("domain", "must be 0 to " + (ALL.length - 1));
    }
    return ALL[number];
  }
}
