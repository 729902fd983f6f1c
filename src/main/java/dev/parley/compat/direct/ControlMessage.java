package dev.parley.compat.direct;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Signature;
import io.vertx.core.buffer.Buffer;

/// The control messages that two Parley peers exchange in addition to text. Numbers are big-endian.
sealed interface ControlMessage {

  /// The first control message, sent once the peer is known to run Parley.
  record Hello() implements ControlMessage {}

  record Proof(boolean listener, Address address, Signature signature) implements ControlMessage {}

  record Ping(long number) implements ControlMessage {}

  record Pong(long number) implements ControlMessage {}

  record Goodbye() implements ControlMessage {}

  /// A message of a newer version, to be ignored.
  record Unknown() implements ControlMessage {}

  int VERSION = 1;

  default byte[] encode() {
    return Encoding.of(this).getBytes();
  }

  /// Decodes a control message.
  ///
  /// @throws MalformedException if it is invalid
  static ControlMessage decode(byte[] text) {
    try {
      return Encoding.read(Buffer.buffer(text));
    } catch (IndexOutOfBoundsException _) {
      throw new MalformedException("control", "is too short");
    }
  }

  /// The wire format of control messages: a type, fixed-size fields, and a variable-length tail.
  final class Encoding {

    private static final int RESERVED_HELLO_BYTES = 9;

    private Encoding() {}

    private static Buffer of(ControlMessage control) {
      return switch (control) {
        case Hello _ ->
            type(1).appendByte((byte) VERSION).appendBytes(new byte[RESERVED_HELLO_BYTES]);
        case Proof proof ->
            type(2)
                .appendByte((byte) (proof.listener() ? 0 : 1))
                .appendBytes(proof.address().view())
                .appendBytes(proof.signature().view());
        case Ping(long number) -> type(3).appendLong(number);
        case Pong(long number) -> type(4).appendLong(number);
        case Goodbye _ -> type(12);
        case Unknown _ -> throw new IllegalArgumentException("not to be sent: " + control);
      };
    }

    private static Buffer type(int type) {
      return Buffer.buffer().appendByte((byte) type);
    }

    private static ControlMessage read(Buffer text) {
      return switch (text.getByte(0)) {
        case 1 -> new Hello();
        case 2 -> proof(text);
        case 3 -> new Ping(text.getLong(1));
        case 4 -> new Pong(text.getLong(1));
        case 12 -> new Goodbye();
        default -> new Unknown();
      };
    }

    private static Proof proof(Buffer text) {
      int addressEnd = 2 + Address.LENGTH;
      return new Proof(
          text.getByte(1) == 0,
          Address.of(text.getBytes(2, addressEnd)),
          Signature.of(text.getBytes(addressEnd, addressEnd + Signature.LENGTH)));
    }
  }
}
