package dev.parley.node.sync.wire;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.util.List;

/// Encodes requests and responses in CBOR: a map of one entry, whose key is the name of the
/// request. Fields must be complete and in the order of the specification.
public final class SyncCodec {

  public static final int MAX_FRAME = 16 << 20;

  /// The maximum number of short keys per request.
  public static final int MAX_KEYS = 65_536;

  /// The maximum number of records per response or push: 4 MiB of the smallest records.
  static final int MAX_RECORDS = 32_768;

  /// The maximum number of ranges per request: the subranges of 16 ranges.
  public static final int MAX_RANGES = 256;

  /// The highest record count accepted from a peer: above any real store's, and safe from overflow
  /// in sums.
  static final long MAX_COUNT = 1L << 48;

  private SyncCodec() {}

  private static String name(SyncRequest<?> request) {
    return request.getClass().getSimpleName();
  }

  public static byte[] encode(SyncRequest<?> request) {
    CborOutput out = new CborOutput(256).map(1).key(name(request));
    switch (request) {
      case SyncRequest.Push push ->
          domain(out.map(2), push.domain()).key("records").array(push.records(), out::bytes);
      case SyncRequest.Hello hello ->
          out.map(2).key("nonce").bytes(hello.nonce()).key("cutoff").uint(hello.cutoffMs());
      case SyncRequest.Cutoff cutoff -> domain(out.map(1), cutoff.domain());
      case SyncRequest.Digests digests ->
          ranges(domain(out.map(2), digests.domain()), digests.ranges());
      case SyncRequest.Sketch sketch -> {
        ranges(domain(out.map(4), sketch.domain()), sketch.ranges());
        out.key("from").uint(sketch.from()).key("count").uint(sketch.count());
      }
      case SyncRequest.Fetch fetch -> {
        ranges(domain(out.map(3), fetch.domain()), fetch.ranges());
        out.key("short").bytes(fetch.shortKeys());
      }
      case SyncRequest.Scan scan ->
          range(domain(out.map(2), scan.domain()).key("range"), scan.range());
    }
    return out.toArray();
  }

  /// Encodes the response to a request.
  public static byte[] encode(SyncRequest<?> request, SyncResponse answer) {
    CborOutput out = new CborOutput(expectedSize(answer)).map(1).key(name(request));
    switch (answer) {
      case SyncResponse.Records records -> {
        out.map(2).key("records").array(records.records(), out::bytes);
        out.key("more").bool(records.more());
      }
      case SyncResponse.Push push -> {
        out.map(3).key("stored").uint(push.stored()).key("known").uint(push.known());
        out.key("refused").uint(push.refused());
      }
      case SyncResponse.Hello hello -> {
        out.map(3).key("nonce").bytes(hello.nonce()).key("cutoff").uint(hello.cutoffMs());
        out.key("edge").uint(hello.edgeMs());
      }
      case SyncResponse.Cutoff cutoff -> out.map(1).key("cutoff").uint(cutoff.cutoffMs());
      case SyncResponse.Digests digests -> {
        out.map(1).key("digests");
        out.array(digests.digests(), one -> out.array(2).uint(one.count()).bytes(one.hash()).end());
      }
      case SyncResponse.Sketch sketch -> out.map(1).key("symbols").bytes(sketch.symbols());
      case SyncResponse.Error error -> {
        return encode(error);
      }
      case SyncResponse.ShortKeys _ ->
          throw new IllegalArgumentException("not a response for peers: " + answer);
    }
    return out.toArray();
  }

  /// Estimates the encoded size, so that a large response's buffer is not repeatedly resized.
  private static int expectedSize(SyncResponse answer) {
    return answer instanceof SyncResponse.Records found
        ? 64 + found.records().stream().mapToInt(record -> record.length + 5).sum()
        : 1024;
  }

  public static byte[] encode(SyncResponse.Error error) {
    CborOutput out = new CborOutput(64).map(1).key("Error");
    return out.map(2).key("code").text(error.code()).key("message").text(error.message()).toArray();
  }

  /// The name of a request, without reading its fields.
  public static String requestName(byte[] encoded) {
    try (SyncFields in = new SyncFields(encoded)) {
      return in.name();
    }
  }

  public static SyncRequest<?> decodeRequest(byte[] encoded) {
    try (SyncFields in = new SyncFields(encoded)) {
      return readRequest(in);
    }
  }

  private static SyncRequest<?> readRequest(SyncFields in) {
    String name = in.name();
    SyncRequest<?> request =
        switch (name) {
          case "Push" -> in.fields(2, () -> new SyncRequest.Push(in.domain(), in.records()));
          case "Hello" ->
              in.fields(2, () -> new SyncRequest.Hello(in.nonce(), in.number("cutoff")));
          case "Cutoff" -> in.fields(1, () -> new SyncRequest.Cutoff(in.domain()));
          case "Digests" -> in.fields(2, () -> new SyncRequest.Digests(in.domain(), in.ranges()));
          case "Sketch" ->
              in.fields(
                  4,
                  () ->
                      new SyncRequest.Sketch(
                          in.domain(),
                          in.ranges(),
                          in.number("from", Integer.MAX_VALUE - Symbols.MAX),
                          in.number("count", Symbols.MAX)));
          case "Fetch" ->
              in.fields(
                  3,
                  () ->
                      new SyncRequest.Fetch(
                          in.domain(), in.ranges(), in.bytes("short", Long.BYTES * MAX_KEYS)));
          case "Scan" -> in.fields(2, () -> new SyncRequest.Scan(in.domain(), in.range()));
          default -> throw new MalformedException("sync", "has no request with this name");
        };
    in.end();
    return request;
  }

  /// Decodes the response to a request: of the type that belongs to it, or an error.
  public static SyncResponse decodeAnswer(SyncRequest<?> request, byte[] encoded) {
    try (SyncFields in = new SyncFields(encoded)) {
      return readAnswer(request, in);
    }
  }

  private static SyncResponse readAnswer(SyncRequest<?> request, SyncFields in) {
    String name = in.name();
    SyncResponse answer;
    if (name.equals("Error")) {
      answer = in.fields(2, () -> new SyncResponse.Error(in.text("code"), in.text("message")));
    } else if (name.equals(name(request))) {
      answer = in.answer(name);
    } else {
      throw new MalformedException("sync", "is not the response to this request");
    }
    in.end();
    return answer;
  }

  private static CborOutput domain(CborOutput out, Domain domain) {
    return out.key("domain").uint(domain.ordinal());
  }

  private static void ranges(CborOutput out, List<Range> ranges) {
    out.key("ranges").array(ranges, range -> range(out, range));
  }

  private static void range(CborOutput out, Range range) {
    out.array(2).bytes(Range.encodeBound(range.from())).bytes(Range.encodeBound(range.to())).end();
  }
}
