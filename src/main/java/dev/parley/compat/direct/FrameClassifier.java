package dev.parley.compat.direct;

import dev.parley.compat.direct.NonceSequence.Mark;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Detects damaged, replayed and reflected frames.
final class FrameClassifier {

  enum Flaw {
    TOO_SHORT("too short to be one"),
    UNREADABLE("damaged, or not by the other side"),
    REFLECTED("one of our own, sent back"),
    REPLAYED("one that was here before"),
    UNMARKED("by another program than the frames before it"),
    MEANINGLESS("nothing that can be understood");

    private final String text;

    Flaw(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  /// The result for a frame.
  ///
  /// @param flaw null if the frame is valid
  /// @param kind one of [NonceSequence]
  /// @param missing the number of frames missing before this one
  record Finding(@Nullable Flaw flaw, int kind, byte @Nullable [] text, long missing) {}

  private final NaclBox box;
  private final NonceSequence own;
  private final NonceSequence theirs;
  private final int remembered;

  /// The replay cache for peers without sequence numbers: the first 8 bytes of each nonce.
  private final Set<Long> seen = new HashSet<>();

  private boolean marked;
  private long expected;
  private long damaged;

  FrameClassifier(NaclBox box, NonceSequence own, NonceSequence theirs, int remembered) {
    this.box = box;
    this.own = own;
    this.theirs = theirs;
    this.remembered = remembered;
  }

  /// Whether the peer's nonces show that it runs Parley.
  boolean isMarked() {
    return marked;
  }

  /// Whether the replay protection for a peer without frame numbers is exhausted.
  boolean isExhausted() {
    return seen.size() >= remembered;
  }

  Finding inspect(byte[] payload) {
    byte[] text = box.open(payload);
    if (text == null) {
      damaged++;
      return flawed(payload.length < NaclBox.OVERHEAD ? Flaw.TOO_SHORT : Flaw.UNREADABLE);
    }
    if (own.read(payload) != null) {
      return flawed(Flaw.REFLECTED);
    }
    Mark mark = theirs.read(payload);
    return mark == null ? unmarked(payload, text) : numbered(mark, text);
  }

  private Finding unmarked(byte[] payload, byte[] text) {
    if (marked) {
      return flawed(Flaw.UNMARKED);
    }
    if (!seen.add(ByteBuffer.wrap(payload).getLong())) {
      return flawed(Flaw.REPLAYED);
    }
    return new Finding(null, NonceSequence.TEXT, text, 0);
  }

  private Finding numbered(Mark mark, byte[] text) {
    if (mark.number() < expected) {
      return flawed(Flaw.REPLAYED);
    }
    marked = true;
    seen.clear();
    // Damaged frames were already reported, so they don't count as missing.
    long missing = Math.max(0, mark.number() - expected - damaged);
    damaged = 0;
    expected = mark.number() + 1;
    return new Finding(null, mark.kind(), text, missing);
  }

  private static Finding flawed(Flaw flaw) {
    return new Finding(flaw, NonceSequence.TEXT, null, 0);
  }
}
