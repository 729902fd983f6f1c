package dev.parley.client.e2ee;

import dev.parley.client.IdentityBlob;
import dev.parley.crypto.Mnemonic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The user's secrets on this device. They form one line (a hash chain) of epochs. After a new
 * beginning (a key reset), the previous line is also kept, to decrypt old messages.
 *
 * @param lines the newest last
 */
record Keyring(List<Line> lines) {

  static final Keyring EMPTY = new Keyring(List.of());

  /**
   * How long an old secret is needed: messages are kept for 30 days plus the rest of a day, and a
   * sender may be offline for a week.
   */
  static final long NEEDED_MS = Duration.ofDays(30 + 1 + 7).toMillis();

  private static final int MAX_STEPS = 1_000;

  /**
   * Consecutive epochs. Only the oldest secret is kept, since the later ones derive from it.
   *
   * @param latest the newest epoch that was announced; 0 for a line from recovery words, until the
   *     device has seen the user's identity
   * @param replaced the times at which epochs were replaced; an entry covers its own epoch and all
   *     epochs since the previous entry
   * @param endedMs when another line replaced this one, 0 while it is in use
   */
  record Line(UserSecret oldest, long latest, NavigableMap<Long, Long> replaced, long endedMs) {

    static Line of(UserSecret secret, long latest) {
      return new Line(secret, latest, new TreeMap<>(), 0);
    }

    /** The secret of an epoch, empty if it was deleted or is too far in the future. */
    Optional<UserSecret> secret(long epoch) {
      if (epoch < oldest.epoch() || epoch > oldest.epoch() + MAX_STEPS) {
        return Optional.empty();
      }
      UserSecret secret = oldest;
      while (secret.epoch() < epoch) {
        secret = secret.next();
      }
      return Optional.of(secret);
    }

    private Optional<UserSecret> secret(IdentityBlob announced) {
      return secret(announced.epoch())
          .filter(secret -> secret.inboxKey().publicKey().equals(announced.key()));
    }

    /** Records that an epoch of this line was announced, which replaces all earlier epochs. */
    private Line announced(long epoch, long ts) {
      NavigableMap<Long, Long> times = new TreeMap<>(replaced.headMap(epoch, false));
      if (epoch > oldest.epoch()) {
        times.putIfAbsent(epoch - 1, ts);
      }
      return new Line(oldest, epoch, times, 0);
    }

    private boolean isInUse() {
      return endedMs == 0;
    }

    /** Whether this is a new line that follows the identity, and may not have reached the node. */
    private boolean isWaitingAfter(IdentityBlob announced) {
      return latest == oldest.epoch() && announced.epoch() < latest;
    }

    private Line resumed() {
      return new Line(oldest, latest, replaced, 0);
    }

    private boolean isUnconfirmed() {
      return latest == 0;
    }

    /** A line from recovery words may have had any epoch before that of the identity. */
    private Line ended(IdentityBlob by, long ts) {
      long last = isUnconfirmed() ? Math.max(1, Math.min(by.epoch() - 1, MAX_STEPS)) : latest;
      return isInUse() ? new Line(oldest, last, replaced, ts) : this;
    }

    private Line withoutOld(long nowMs) {
      NavigableMap<Long, Long> times = new TreeMap<>(replaced);
      UserSecret needed = oldest;
      while (!times.isEmpty() && times.firstEntry().getValue() + NEEDED_MS < nowMs) {
        needed = secret(times.pollFirstEntry().getKey() + 1).orElse(needed);
      }
      return new Line(needed, latest, times, endedMs);
    }
  }

  /** The key of an epoch. */
  record OwnKey(InboxKey key, Line line) {

    /** When a new beginning replaced its line, 0 if none did. */
    long endedMs() {
      return line.endedMs;
    }
  }

  Keyring {
    lines = List.copyOf(lines);
  }

  /** The keyring of a device that has only the user's recovery words. */
  static Keyring recovered(UserSecret first) {
    return new Keyring(List.of(Line.of(first, 0)));
  }

  /** Whether it came from recovery words, and no identity has shown yet that they are right. */
  boolean isUnconfirmed() {
    return lines.size() == 1 && lines.get(0).isUnconfirmed();
  }

  /** Adds a new line that is not published yet. */
  Keyring with(UserSecret secret) {
    return new Keyring(
        Stream.concat(lines.stream(), Stream.of(Line.of(secret, secret.epoch()))).toList());
  }

  /** The oldest secret of the newest line, empty if the device has none. */
  Optional<UserSecret> newest() {
    return lines.isEmpty() ? Optional.empty() : Optional.of(lines.get(lines.size() - 1).oldest);
  }

  /** The line to which an identity belongs, empty if this device has no such line in use. */
  Optional<Line> line(IdentityBlob announced) {
    return lines.stream()
        .filter(Line::isInUse)
        .filter(line -> line.secret(announced).isPresent())
        .findFirst();
  }

  /** The secret to which an identity belongs, empty if this device has no such line in use. */
  Optional<UserSecret> secret(IdentityBlob announced) {
    return lines.stream()
        .filter(Line::isInUse)
        .flatMap(line -> line.secret(announced).stream())
        .findFirst();
  }

  /** Puts the line of an identity into use again, because this device has published it. */
  Keyring resumed(IdentityBlob published) {
    return new Keyring(
        lines.stream()
            .map(line -> line.secret(published).isPresent() ? line.resumed() : line)
            .toList());
  }

  /**
   * Updates the lines after the user's identity has changed. A line that has ended stays so, even
   * if a device that missed the reset announces it again: its secret may be stolen.
   *
   * @param ts its signed time
   */
  Keyring announced(IdentityBlob identity, long ts) {
    List<Line> changed = new ArrayList<>();
    Line current = null;
    for (Line line : lines) {
      if (current == null && line.isInUse() && line.secret(identity).isPresent()) {
        current = line.announced(identity.epoch(), ts);
      } else {
        changed.add(line.isWaitingAfter(identity) ? line : line.ended(identity, ts));
      }
    }
    if (current != null) {
      changed.add(current);
    }
    return new Keyring(changed);
  }

  /** Deletes the secrets whose messages have all expired. The clock must be right. */
  Keyring withoutOld(long nowMs) {
    return new Keyring(
        lines.stream()
            .filter(line -> line.isInUse() || line.endedMs + NEEDED_MS >= nowMs)
            .map(line -> line.withoutOld(nowMs))
            .toList());
  }

  /** When the newest of the secrets that {@link #withoutOld} drops was replaced; 0 for none. */
  long lastOldMs(long nowMs) {
    return lines.stream()
        .flatMap(line -> Stream.concat(Stream.of(line.endedMs), line.replaced.values().stream()))
        .filter(time -> time + NEEDED_MS < nowMs)
        .reduce(0L, Math::max);
  }

  /** Whether {@link #withoutOld} may drop something. */
  boolean hasOld(long nowMs) {
    return lines.stream()
        .anyMatch(
            line ->
                !line.isInUse() && line.endedMs + NEEDED_MS < nowMs
                    || line.replaced.values().stream().anyMatch(time -> time + NEEDED_MS < nowMs));
  }

  /** Adds the secret of recovery words, if the announced key derives from it. */
  Optional<Keyring> join(Mnemonic words, IdentityBlob announced) {
    UserSecret secret = UserSecret.first(0, words);
    for (int steps = 0; steps <= MAX_STEPS && steps < announced.epoch(); steps++) {
      if (secret.inboxKey().publicKey().equals(announced.key())) {
        UserSecret oldest = UserSecret.first(announced.epoch() - steps, words);
        return Optional.of(replaceCurrent(Line.of(oldest, announced.epoch()), announced));
      }
      secret = secret.next();
    }
    return Optional.empty();
  }

  /** Adds a line. If the device already has it, keeps the copy that starts at the earlier epoch. */
  private Keyring replaceCurrent(Line line, IdentityBlob announced) {
    List<Line> others = new ArrayList<>();
    Line longest = line;
    for (Line old : lines) {
      if (old.secret(announced).isEmpty()) {
        others.add(old);
      } else if (old.oldest.epoch() <= longest.oldest.epoch()) {
        longest = old;
      }
    }
    others.add(longest.resumed());
    return new Keyring(others);
  }

  /** The keys to which somebody may have encrypted a message. */
  List<OwnKey> ownKeys() {
    List<OwnKey> keys = new ArrayList<>();
    for (Line line : lines) {
      for (UserSecret s = line.oldest; s.epoch() <= line.latest; s = s.next()) {
        keys.add(new OwnKey(s.inboxKey(), line));
      }
    }
    return keys;
  }
}
