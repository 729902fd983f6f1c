package dev.parley.node.replication.roster;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A request of the join protocol: `u8 type` and a body.
sealed interface JoinRequest {

  /// The maximum number of ids or ops in a request or a response.
  int MAX_ITEMS = 256;

  /// The maximum total size of the ops in one request, excluding their length prefixes.
  int MAX_OPS_BYTES = 60 << 10;

  int MAX_BYTES = 64 << 10;

  Buffer encode();

  /// Requests admission. The reply is one byte, a [Verdict].
  ///
  /// @param proof proves knowledge of the network id without revealing it
  /// @param accepts whether the sender would admit the receiver
  record Hello(Hash proof, boolean accepts) implements JoinRequest {

    static Hash proof(Hash network, PeerId dialler, PeerId listener) {
      Buffer input = Buffer.buffer("parley/join/1\0").appendBytes(network.view());
      input.appendBytes(dialler.bytes()).appendBytes(listener.bytes());
      return Hash.of(Blake3.hash(input.getBytes()));
    }

    @Override
    public Buffer encode() {
      return type(0).appendBytes(proof.view()).appendByte((byte) (accepts ? 1 : 0));
    }
  }

  /// The response to [Hello].
  enum Verdict {
    OTHER_NETWORK,
    NOT_A_NODE,
    ACCEPTED;

    Buffer encode() {
      return type(ordinal());
    }

    static Verdict decode(Buffer answer) {
      if (answer.length() != 1 || answer.getUnsignedByte(0) >= values().length) {
        throw new MalformedException("verdict", "must be one byte from 0 to 2");
      }
      return values()[answer.getByte(0)];
    }
  }

  /// Asks which of these ops the receiver has. The reply is their ids.
  record Has(List<Hash> ids) implements JoinRequest {
    @Override
    public Buffer encode() {
      return type(1).appendBuffer(encodeIds(ids));
    }
  }

  /// Carries encoded ops in topological order. The response is empty.
  record Ops(List<byte[]> ops) implements JoinRequest {
    @Override
    public Buffer encode() {
      Buffer out = type(2);
      ops.forEach(op -> out.appendUnsignedShort(op.length).appendBytes(op));
      return out;
    }
  }

  /// Requests the roster ops that the sender is missing and may see. The reply follows those ops,
  /// and has the receiver's tips. Only admitted peers exchange tips.
  record Show(List<Hash> tips) implements JoinRequest {
    @Override
    public Buffer encode() {
      return type(3).appendBuffer(encodeIds(tips));
    }
  }

  static JoinRequest decode(Buffer request) {
    if (request.length() == 0) {
      throw new MalformedException("request", "is empty");
    }
    Buffer body = request.slice(1, request.length());
    return switch (request.getByte(0)) {
      case 0 -> decodeHello(body);
      case 1 -> new Has(decodeIds(body));
      case 2 -> decodeOps(body);
      case 3 -> new Show(decodeIds(body));
      default -> throw new MalformedException("request", "has an unknown type");
    };
  }

  private static Hello decodeHello(Buffer body) {
    if (body.length() != Hash.LENGTH + 1) {
      throw new MalformedException("hello", "has a wrong length");
    }
    return new Hello(Hash.of(body.getBytes(0, Hash.LENGTH)), body.getByte(Hash.LENGTH) == 1);
  }

  private static Ops decodeOps(Buffer body) {
    List<byte[]> ops = new ArrayList<>();
    int at = 0;
    while (at + Short.BYTES <= body.length() && ops.size() < MAX_ITEMS) {
      int start = at + Short.BYTES;
      at = start + body.getUnsignedShort(at);
      ops.add(body.getBytes(start, Math.min(at, body.length())));
    }
    if (at != body.length()) {
      throw new MalformedException("ops", "are truncated, or more than " + MAX_ITEMS);
    }
    return new Ops(ops);
  }

  static Buffer encodeIds(List<Hash> ids) {
    Buffer out = Buffer.buffer(ids.size() * Hash.LENGTH);
    ids.forEach(id -> out.appendBytes(id.view()));
    return out;
  }

  static List<Hash> decodeIds(Buffer ids) {
    if (ids.length() % Hash.LENGTH != 0 || ids.length() > MAX_ITEMS * Hash.LENGTH) {
      throw new MalformedException("ids", "must be at most " + MAX_ITEMS + " of 32 bytes each");
    }
    return IntStream.range(0, ids.length() / Hash.LENGTH)
        .mapToObj(i -> Hash.of(ids.getBytes(i * Hash.LENGTH, (i + 1) * Hash.LENGTH)))
        .toList();
  }

  private static Buffer type(int number) {
    return Buffer.buffer().appendByte((byte) number);
  }
}
