package dev.parley.node.http.gzip;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A DEFLATE encoder (RFC 1951) for JSON that is mostly hex and base64. zlib follows every repeat of
 * three bytes, and such text has thousands that save nothing. This encoder looks only for longer
 * repeats that begin at a quote, at a space, outside ASCII or after another repeat. It tries one
 * candidate for each, and writes a single block.
 */
final class QuickDeflate {

  private static final int MIN_MATCH_BYTES = 6;
  private static final int MAX_MATCH_BYTES = 257;
  private static final int WINDOW_BYTES = 32_768;
  private static final int HASH_BITS = 12;

  private static final int END_OF_BLOCK = 256;
  private static final int LITERAL_SYMBOLS = 286;
  private static final int DISTANCE_SYMBOLS = 30;

  /** The order in which a block's header describes the code of the code lengths. */
  private static final int[] HEADER_ORDER = {
    16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15
  };

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Bytes at {@code start} that repeat earlier ones. */
  private record Match(int start, int length, int distance) {

    Ranged lengthCode() {
      return Ranged.of(length - 3, 2, END_OF_BLOCK + 1);
    }

    Ranged distanceCode() {
      return Ranged.of(distance - 1, 1, 0);
    }
  }

  /** A number as the symbol of its range, and extra bits for its place in that range. */
  private record Ranged(int symbol, int extra, int extraBits) {

    /** The ranges double in size after every 2^{@code stepBits} symbols. */
    static Ranged of(int number, int stepBits, int firstSymbol) {
      int extraBits = Math.max(0, 31 - Integer.numberOfLeadingZeros(number) - stepBits);
      int symbol = firstSymbol + (extraBits << stepBits) + (number >> extraBits);
      return new Ranged(symbol, number & ((1 << extraBits) - 1), extraBits);
    }
  }

  private final byte[] content;
  private final List<Match> matches = new ArrayList<>();
  private final int[] literalCounts = new int[LITERAL_SYMBOLS];
  private final int[] distanceCounts = new int[DISTANCE_SYMBOLS];
  private final int[] lastSeen = new int[1 << HASH_BITS];
  private byte[] out;
  private int written;
  private long pending;
  private int pendingBits;

  private QuickDeflate(byte[] content) {
    this.content = content;
  }

  /** Returns the compressed bytes, between the position and the limit of a buffer. */
  static ByteBuffer compress(byte[] content) {
    QuickDeflate deflate = new QuickDeflate(content);
    deflate.findMatches();
    return deflate.writeBlock();
  }

  /** Finds the matches, and counts how often each symbol is needed. */
  private void findMatches() {
    int at = 0;
    while (at < content.length) {
      Match match = matchAt(at);
      if (match == null) {
        literalCounts[content[at] & 0xff]++;
        at = countWord(at + 1);
      } else {
        matches.add(match);
        literalCounts[match.lengthCode().symbol()]++;
        distanceCounts[match.distanceCode().symbol()]++;
        at += match.length();
      }
    }
    literalCounts[END_OF_BLOCK]++;
  }

  /** Counts the bytes up to the next position where a match may begin, and returns it. */
  private int countWord(int from) {
    for (int at = from; at < content.length; at++) {
      if (content[at] <= '"') {
        return at;
      }
      literalCounts[content[at]]++;
    }
    return content.length;
  }

  /** Compares with the last position whose first bytes had the same hash; null if they differ. */
  private Match matchAt(int at) {
    int most = Math.min(MAX_MATCH_BYTES, content.length - at);
    if (most < Long.BYTES) {
      return null;
    }
    long first = (long) LONGS.get(content, at) << (Long.SIZE - Byte.SIZE * MIN_MATCH_BYTES);
    int slot = (int) (first * 0x9E3779B97F4A7C15L >>> (Long.SIZE - HASH_BITS));
    int earlier = lastSeen[slot];
    lastSeen[slot] = at;
    int differs = Arrays.mismatch(content, at, at + most, content, earlier, earlier + most);
    int length = differs < 0 ? most : differs;
    return length >= MIN_MATCH_BYTES && earlier < at && at - earlier <= WINDOW_BYTES
        ? new Match(at, length, at - earlier)
        : null;
  }

  private ByteBuffer writeBlock() {
    HuffmanCode literals = new HuffmanCode(literalCounts);
    HuffmanCode distances = new HuffmanCode(distanceCounts);
    // The header and the last store need less than 200 bytes. A match has at most 18 extra bits.
    long bits = literals.bitsFor(literalCounts) + distances.bitsFor(distanceCounts);
    out = new byte[200 + (int) (bits / 8) + 3 * matches.size()];
    writeHeader(literals, distances);
    int at = 0;
    for (Match match : matches) {
      writeLiterals(literals, at, match.start());
      write(literals, match.lengthCode());
      write(distances, match.distanceCode());
      at = match.start() + match.length();
    }
    writeLiterals(literals, at, content.length);
    write(literals, END_OF_BLOCK);
    return ByteBuffer.wrap(out, 0, written + (pendingBits + 7) / 8);
  }

  /** Writes both codes in the simplest form: four bits for the length of each symbol. */
  private void writeHeader(HuffmanCode literals, HuffmanCode distances) {
    writeBits(0b101, 3); // The last block, with codes of its own.
    writeBits(LITERAL_SYMBOLS - 257, 5);
    writeBits(DISTANCE_SYMBOLS - 1, 5);
    writeBits(HEADER_ORDER.length - 4, 4);
    for (int length : HEADER_ORDER) {
      writeBits(length <= HuffmanCode.MAX_BITS ? 4 : 0, 3);
    }
    for (HuffmanCode code : List.of(literals, distances)) {
      for (int symbol = 0; symbol < code.symbols(); symbol++) {
        writeBits(HuffmanCode.reversed(code.length(symbol), 4), 4);
      }
    }
  }

  private void writeLiterals(HuffmanCode code, int from, int to) {
    int at = from;
    // Three symbols have at most 45 bits, so they fit into one write.
    for (; at + 3 <= to; at += 3) {
      long bits = 0;
      int count = 0;
      for (int i = 0; i < 3; i++) {
        int symbol = content[at + i] & 0xff;
        bits |= (long) code.bits(symbol) << count;
        count += code.length(symbol);
      }
      writeBits(bits, count);
    }
    for (; at < to; at++) {
      write(code, content[at] & 0xff);
    }
  }

  private void write(HuffmanCode code, Ranged number) {
    write(code, number.symbol());
    writeBits(number.extra(), number.extraBits());
  }

  private void write(HuffmanCode code, int symbol) {
    writeBits(code.bits(symbol), code.length(symbol));
  }

  /** Always stores eight bytes: that is faster than a test whether a byte is complete. */
  private void writeBits(long bits, int count) {
    pending |= bits << pendingBits;
    pendingBits += count;
    LONGS.set(out, written, pending);
    written += pendingBits >> 3;
    pending >>>= pendingBits & ~7;
    pendingBits &= 7;
  }
}
