package dev.parley.node.sync.wire;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.codec.CborInput;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Reads the fields of one message in their order, each within its limits.
final class SyncFields implements AutoCloseable {

  private static final int MAX_TEXT = 256;
  private static final int MAX_SYMBOL_BYTES = Symbols.MAX * Symbols.MAX_BYTES;

  private final CborInput in;

  SyncFields(byte[] encoded) {
    in = new CborInput(encoded);
  }

  String name() {
    require(in.map() == 1);
    return in.key();
  }

  <T> T fields(int count, Supplier<T> read) {
    require(in.map() == count);
    return read.get();
  }

  void end() {
    in.end();
  }

  @Override
  public void close() {
    in.close();
  }

  SyncResponse answer(String name) {
    return switch (name) {
      case "Fetch", "Scan" -> fields(2, () -> new SyncResponse.Records(records(), more()));
      case "Push" ->
          fields(
              3,
              () ->
                  new SyncResponse.Push(
                      number("stored", SyncCodec.MAX_RECORDS),
                      number("known", SyncCodec.MAX_RECORDS),
                      number("refused", SyncCodec.MAX_RECORDS)));
      case "Hello" ->
          fields(3, () -> new SyncResponse.Hello(nonce(), number("cutoff"), number("edge")));
      case "Cutoff" -> fields(1, () -> new SyncResponse.Cutoff(number("cutoff")));
      case "Digests" -> fields(1, () -> new SyncResponse.Digests(digests()));
      case "Sketch" ->
          fields(1, () -> new SyncResponse.Sketch(bytes("symbols", MAX_SYMBOL_BYTES).toArray()));
      default -> throw new MalformedException("sync", "unknown response type");
    };
  }

  Domain domain() {
    int number = number("domain", Domain.LAST_POSSIBLE_NUMBER);
    if (!Domain.isKnown(number)) {
      throw new UnknownDomain();
    }
    return Domain.of(number);
  }

  /// Reads a list of ranges, which must be ascending and disjoint.
  List<Range> ranges() {
    field("ranges");
    List<Range> ranges = list(SyncCodec.MAX_RANGES, _ -> bounds());
    for (int i = 1; i < ranges.size(); i++) {
      require(ranges.get(i - 1).to().compareTo(ranges.get(i).from()) <= 0);
    }
    return ranges;
  }

  Range range() {
    field("range");
    return bounds();
  }

  private Range bounds() {
    require(in.array() == 2);
    BigInteger from = Range.decodeBound(in.bytes(Range.POSITION_LENGTH));
    BigInteger to = Range.decodeBound(in.bytes(Range.POSITION_LENGTH));
    require(from.compareTo(to) <= 0);
    return new Range(from, to);
  }

  long number(String name) {
    field(name);
    return in.uint();
  }

  int number(String name, int max) {
    field(name);
    return in.uint(max);
  }

  Bytes bytes(String name, int max) {
    field(name);
    return Bytes.of(in.bytes(max));
  }

  String text(String name) {
    field(name);
    return in.text(MAX_TEXT);
  }

  Bytes nonce() {
    Bytes nonce = bytes("nonce", SyncRequest.Hello.NONCE_LENGTH);
    require(nonce.length() == SyncRequest.Hello.NONCE_LENGTH);
    return nonce;
  }

  List<byte[]> records() {
    field("records");
    return list(SyncCodec.MAX_RECORDS, _ -> in.bytes(Limits.RECORD_BYTES));
  }

  boolean more() {
    field("more");
    return in.bool();
  }

  private List<RangeDigest> digests() {
    field("digests");
    return list(
        SyncCodec.MAX_RANGES,
        _ -> {
          require(in.array() == 2);
          long count = in.uint();
          require(count <= SyncCodec.MAX_COUNT);
          return new RangeDigest(count, digest(ShortDigests.LENGTH));
        });
  }

  private Bytes digest(int length) {
    byte[] digest = in.bytes(length);
    require(digest.length == length);
    return Bytes.of(digest);
  }

  private <T> List<T> list(int maxCount, IntFunction<T> read) {
    int count = in.array();
    require(count <= maxCount);
    List<T> list = new ArrayList<>(Math.min(count, 1_024));
    for (int i = 0; i < count; i++) {
      list.add(read.apply(i));
    }
    return list;
  }

  private void field(String name) {
    require(in.key().equals(name));
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new MalformedException(
          "sync", "has fields that are missing, out of order or out of bounds");
    }
  }
}
