package dev.parley.libp2p.autonat;

import dev.parley.base.Malformed;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.wire.ProtoReader;
import dev.parley.libp2p.wire.ProtoWriter;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/** The two messages of AutoNAT, as protobuf. */
final class AutoNatMessage {

  static final int MAX_LENGTH = 4 << 10;

  private static final int MAX_ADDRESSES = 32;
  private static final int MAX_ADDRESS_LENGTH = 512;
  private static final int MAX_ID_LENGTH = 64;

  private static final int DIAL = 0;
  private static final int DIAL_RESPONSE = 1;

  private AutoNatMessage() {}

  /** Asks to be dialled. */
  record Request(PeerId peer, List<Multiaddr> addresses) {

    Buffer encoded() {
      ProtoWriter info = new ProtoWriter(256).bytes(1, peer.bytes());
      addresses.forEach(address -> info.bytes(2, address.encoded()));
      ProtoWriter dial = new ProtoWriter(256).message(1, info);
      return Buffer.buffer(new ProtoWriter(256).number(1, DIAL).message(2, dial).toBytes());
    }

    /** Reads a request; addresses of unknown kinds are left out. */
    static Request decode(Buffer encoded) {
      ProtoReader reader = new ProtoReader(encoded.getBytes());
      long type = -1;
      Request request = null;
      while (reader.next()) {
        switch (reader.field()) {
          case 1 -> type = reader.number();
          case 2 -> request = dial(reader.message(MAX_LENGTH));
          default -> reader.skip();
        }
      }
      if (type != DIAL || request == null) {
        throw new Malformed("an AutoNAT request asks for a dial");
      }
      return request;
    }

    private static Request dial(ProtoReader reader) {
      Request request = null;
      while (reader.next()) {
        if (reader.field() == 1) {
          request = peerInfo(reader.message(MAX_LENGTH));
        } else {
          reader.skip();
        }
      }
      return request;
    }

    private static Request peerInfo(ProtoReader reader) {
      PeerId peer = null;
      List<Multiaddr> addresses = new ArrayList<>();
      while (reader.next()) {
        switch (reader.field()) {
          case 1 -> peer = PeerId.of(reader.bytes(MAX_ID_LENGTH));
          case 2 -> add(addresses, reader.bytes(MAX_ADDRESS_LENGTH));
          default -> reader.skip();
        }
      }
      return new Request(peer, addresses);
    }

    private static void add(List<Multiaddr> addresses, byte[] encoded) {
      if (addresses.size() == MAX_ADDRESSES) {
        return;
      }
      try {
        addresses.add(Multiaddr.decode(encoded).withoutPeer());
      } catch (Malformed unknown) {
        // Peers also listen on transports that are not known here.
      }
    }
  }

  /** The number is the one on the wire. */
  enum Status {
    OK(0),
    DIAL_ERROR(100),
    DIAL_REFUSED(101),
    BAD_REQUEST(200),
    INTERNAL_ERROR(300);

    private final int number;

    Status(int number) {
      this.number = number;
    }

    private static Status of(long number) {
      for (Status status : values()) {
        if (status.number == number) {
          return status;
        }
      }
      throw new Malformed("AutoNAT has no status " + number);
    }
  }

  /**
   * The result of a dial-back.
   *
   * @param text the reason of a failure, for people
   * @param address where the peer was reached; null if it wasn't
   */
  record Response(Status status, String text, Multiaddr address) {

    Buffer encoded() {
      ProtoWriter response = new ProtoWriter().number(1, status.number);
      if (!text.isEmpty()) {
        response.text(2, text);
      }
      if (address != null) {
        response.bytes(3, address.encoded());
      }
      return Buffer.buffer(
          new ProtoWriter().number(1, DIAL_RESPONSE).message(3, response).toBytes());
    }

    static Response decode(Buffer encoded) {
      ProtoReader reader = new ProtoReader(encoded.getBytes());
      Response response = null;
      while (reader.next()) {
        if (reader.field() == 3) {
          response = response(reader.message(MAX_LENGTH));
        } else {
          reader.skip();
        }
      }
      if (response == null) {
        throw new Malformed("an AutoNAT answer says nothing");
      }
      return response;
    }

    private static Response response(ProtoReader reader) {
      Status status = Status.OK;
      String text = "";
      Multiaddr address = null;
      while (reader.next()) {
        switch (reader.field()) {
          case 1 -> status = Status.of(reader.number());
          case 2 -> text = reader.text(MAX_LENGTH);
          case 3 -> address = Multiaddr.decode(reader.bytes(MAX_ADDRESS_LENGTH));
          default -> reader.skip();
        }
      }
      return new Response(status, text, address);
    }
  }
}
