package dev.parley.protocol.signal;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.CborInput;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.records.Signed;
import java.util.HashSet;
import java.util.Set;

/// Encodes a signal as a CBOR map. Its fields may have any order, and unknown ones are skipped.
public final class SignalCodec {

  /// An upper bound on a field's length; the field types check their exact lengths.
  private static final int FIELD_BYTES = 128;

  private static final Set<String> REQUIRED =
      Set.of("chat_id", "author", "ts", "origin", "sv", "sig");

  private SignalCodec() {}

  public static byte[] encode(Signal signal) {
    Signed signed = signal.signed();
    CborOutput out = new CborOutput(256).map(signal.peer() == null ? 6 : 7);
    out.key("chat_id").bytes(signal.chat());
    if (signal.peer() != null) {
      out.key("peer").bytes(signal.peer());
    }
    out.key("author").bytes(signed.author()).key("ts").uint(signed.originTs());
    out.key("origin").bytes(signed.origin()).key("sv").uint(signed.version());
    return out.key("sig").bytes(signed.requireSignature()).toArray();
  }

  public static Signal decode(byte[] encoded) {
    try (CborInput in = new CborInput(encoded)) {
      Signal signal = read(in);
      in.end();
      return signal;
    }
  }

  public static Signal read(CborInput in) {
    Hash chat = null;
    Address peer = null;
    Address author = null;
    long ts = 0;
    NodeId origin = null;
    int version = 0;
    Signature signature = null;
    Set<String> keys = new HashSet<>();
    for (int entries = in.map(); entries > 0; entries--) {
      String key = in.key();
      if (!keys.add(key)) {
        throw new MalformedException("signal", "has a field twice");
      }
      switch (key) {
        case "chat_id" -> chat = Hash.of(in.bytes(FIELD_BYTES));
        case "peer" -> peer = Address.of(in.bytes(FIELD_BYTES));
        case "author" -> author = Address.of(in.bytes(FIELD_BYTES));
        case "ts" -> ts = in.uint();
        case "origin" -> origin = NodeId.of(in.bytes(FIELD_BYTES));
        case "sv" -> version = in.uint(255);
        case "sig" -> signature = Signature.of(in.bytes(FIELD_BYTES));
        default -> in.skip();
      }
    }
    if (!keys.containsAll(REQUIRED)) {
      throw new MalformedException("signal", "lacks a field");
    }
    return new Signal(
        requireNonNull(chat),
        peer,
        new Signed(requireNonNull(author), ts, requireNonNull(origin), version, signature, 0));
  }
}
