package dev.parley.neighbours.direct;

import dev.parley.base.Malformed;
import dev.parley.base.Utf8;
import dev.parley.protocol.Address;
import dev.parley.protocol.Signature;
import io.vertx.core.buffer.Buffer;

/** The control messages between two Parleys, beside text. Numbers are big endian. */
sealed interface ControlMessage {

  /** The first control message, sent once the other side is known to be a Parley. */
  record Hello(boolean takesFiles, long maxFile) implements ControlMessage {}

  record Proof(boolean listener, Address address, Signature signature) implements ControlMessage {}

  record Ping(long number) implements ControlMessage {}

  record Pong(long number) implements ControlMessage {}

  record Offer(int id, long size, String name) implements ControlMessage {}

  record Accept(int id) implements ControlMessage {}

  record Refuse(int id, Reason reason) implements ControlMessage {}

  record Data(int id, byte[] bytes) implements ControlMessage {}

  record End(int id, byte[] sha256) implements ControlMessage {}

  record Received(int id) implements ControlMessage {}

  record Cancel(int id, Reason reason) implements ControlMessage {}

  record Goodbye() implements ControlMessage {}

  /** A message of a newer version, to be ignored. */
  record Unknown() implements ControlMessage {}

  /** Why a file transfer ended; the ordinal is the code on the wire. */
  enum Reason {
    UNSAID("gave no reason"),
    DECLINED("declined"),
    TOO_LARGE("takes no files of that size"),
    BUSY("is busy with another file"),
    CANNOT_STORE("cannot store it"),
    STOPPED("stopped it"),
    CHANGED("found it changed on its way");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }

    static Reason of(int code) {
      return code > 0 && code < values().length ? values()[code] : UNSAID;
    }
  }

  int VERSION = 1;
  int MAX_NAME = 255;
  int HASH_LENGTH = 32;

  default byte[] encode() {
    return Encoding.of(this).getBytes();
  }

  /**
   * Decodes a control message.
   *
   * @throws Malformed if it is invalid
   */
  static ControlMessage decode(byte[] text) {
    try {
      return Encoding.read(Buffer.buffer(text));
    } catch (IndexOutOfBoundsException e) {
      throw new Malformed("control", "is too short");
    }
  }

  /** The encoding: a type, fixed fields, then the rest. */
  final class Encoding {

    private static final int ID_END = 1 + Integer.BYTES;

    private Encoding() {}

    private static Buffer of(ControlMessage control) {
      if (control instanceof Hello hello) {
        return type(1)
            .appendByte((byte) VERSION)
            .appendByte((byte) (hello.takesFiles() ? 1 : 0))
            .appendLong(hello.maxFile());
      } else if (control instanceof Proof proof) {
        return type(2)
            .appendByte((byte) (proof.listener() ? 0 : 1))
            .appendBytes(proof.address().view())
            .appendBytes(proof.signature().view());
      } else if (control instanceof Ping ping) {
        return type(3).appendLong(ping.number());
      } else if (control instanceof Pong pong) {
        return type(4).appendLong(pong.number());
      } else if (control instanceof Goodbye) {
        return type(12);
      }
      return ofFile(control);
    }

    private static Buffer ofFile(ControlMessage control) {
      if (control instanceof Offer offer) {
        return type(5)
            .appendInt(offer.id())
            .appendLong(offer.size())
            .appendBytes(Utf8.encode(offer.name(), "name"));
      } else if (control instanceof Accept accept) {
        return type(6).appendInt(accept.id());
      } else if (control instanceof Refuse refuse) {
        return type(7).appendInt(refuse.id()).appendByte((byte) refuse.reason().ordinal());
      } else if (control instanceof Data data) {
        return type(8).appendInt(data.id()).appendBytes(data.bytes());
      } else if (control instanceof End end) {
        return type(9).appendInt(end.id()).appendBytes(end.sha256());
      } else if (control instanceof Received received) {
        return type(10).appendInt(received.id());
      } else if (control instanceof Cancel cancel) {
        return type(11).appendInt(cancel.id()).appendByte((byte) cancel.reason().ordinal());
      }
      throw new IllegalArgumentException("not to be sent: " + control);
    }

    private static Buffer type(int type) {
      return Buffer.buffer().appendByte((byte) type);
    }

    private static ControlMessage read(Buffer text) {
      return switch (text.getByte(0)) {
        case 1 -> new Hello((text.getByte(2) & 1) == 1, size(text, 3));
        case 2 -> proof(text);
        case 3 -> new Ping(text.getLong(1));
        case 4 -> new Pong(text.getLong(1));
        case 5 -> offer(text);
        case 6 -> new Accept(text.getInt(1));
        case 7 -> new Refuse(text.getInt(1), Reason.of(text.getByte(ID_END)));
        case 8 -> new Data(text.getInt(1), text.getBytes(ID_END, text.length()));
        case 9 -> new End(text.getInt(1), text.getBytes(ID_END, ID_END + HASH_LENGTH));
        case 10 -> new Received(text.getInt(1));
        case 11 -> new Cancel(text.getInt(1), Reason.of(text.getByte(ID_END)));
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

    private static Offer offer(Buffer text) {
      byte[] all = text.getBytes();
      int nameAt = ID_END + Long.BYTES;
      int length = all.length - nameAt;
      if (length < 1 || length > MAX_NAME) {
        throw new Malformed("name", "must be 1 to " + MAX_NAME + " bytes");
      }
      return new Offer(
          text.getInt(1), size(text, ID_END), Utf8.decode(all, nameAt, length, "name"));
    }

    private static long size(Buffer text, int at) {
      long size = text.getLong(at);
      if (size < 0) {
        throw new Malformed("size", "must not be negative");
      }
      return size;
    }
  }
}
