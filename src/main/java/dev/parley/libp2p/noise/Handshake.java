package dev.parley.libp2p.noise;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import dev.parley.libp2p.transport.Duplex;
import dev.parley.libp2p.transport.Security.Secured;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the Noise handshake on a connection. Incomplete messages stay in the connection's buffer.
final class Handshake {

  private static final int LENGTH_BYTES = 2;
  private static final int MAX_MESSAGE = XxPattern.MAX_OVERHEAD + HandshakePayload.MAX_LENGTH;

  private final Noise noise;
  private final Duplex link;
  private final boolean initiator;
  private final @Nullable PeerId expected;
  private final Promise<Secured> promise = Promise.promise();
  @LateInit private XxPattern pattern;
  private boolean answered;
  private boolean done;

  Handshake(Noise noise, Duplex link, boolean initiator, @Nullable PeerId expected) {
    this.noise = noise;
    this.link = link;
    this.initiator = initiator;
    this.expected = expected;
  }

  Future<Secured> run() {
    link.endHandler(() -> fail(left("left in the handshake", null)));
    link.closeHandler(this::closed);
    if (initiator) {
      pattern = noise.pattern();
      send(pattern.writeFirst());
    }
    link.reader(this::received);
    return promise.future();
  }

  private void received(ByteBuf bytes) {
    try {
      while (!done && bytes.readableBytes() >= LENGTH_BYTES) {
        int length = bytes.getUnsignedShort(bytes.readerIndex());
        if (length > MAX_MESSAGE) {
          throw new MalformedException("a handshake message of " + length + " bytes");
        }
        if (bytes.readableBytes() < LENGTH_BYTES + length) {
          return;
        }
        byte[] message = new byte[length];
        bytes.skipBytes(LENGTH_BYTES).readBytes(message);
        take(message);
      }
    } catch (MalformedException e) {
      fail(new Libp2pException(Reason.VIOLATION, "no handshake: " + e.getMessage(), e));
    } catch (Libp2pException e) {
      fail(e);
    }
  }

  private void take(byte[] message) {
    if (initiator) {
      HandshakePayload theirs = HandshakePayload.decode(pattern.readSecond(message));
      PublicKey key = proven(theirs);
      send(pattern.writeThird(noise.payload()));
      succeed(key, theirs.muxers());
    } else if (!answered) {
      // Create the handshake state lazily, since a key pair is expensive and many connections send
      // nothing.
      answered = true;
      pattern = noise.pattern();
      pattern.readFirst(message);
      send(pattern.writeSecond(noise.payload()));
    } else {
      HandshakePayload theirs = HandshakePayload.decode(pattern.readThird(message));
      succeed(proven(theirs), theirs.muxers());
    }
  }

  private PublicKey proven(HandshakePayload theirs) {
    PublicKey key = theirs.proven(pattern.remoteStatic());
    if (expected != null && !expected.equals(key.peerId())) {
      throw Libp2pException.anotherPeer(key.peerId(), expected);
    }
    return key;
  }

  private void send(byte[] message) {
    ByteBuf frame = Unpooled.buffer(LENGTH_BYTES + message.length);
    link.write(frame.writeShort(message.length).writeBytes(message));
  }

  private void succeed(PublicKey key, List<String> theirMuxers) {
    done = true;
    CipherState[] keys = pattern.split();
    CipherState sealing = keys[initiator ? 0 : 1];
    CipherState opening = keys[initiator ? 1 : 0];
    SealedChannel channel = new SealedChannel(link, noise.loop(), sealing, opening);
    // Early muxer negotiation works only if both sides have named muxers.
    List<String> muxers = noise.namesMuxers() ? theirMuxers : List.of();
    promise.complete(new Secured(channel, key, pattern.handshakeHash(), muxers));
    channel.holdUntilRead();
  }

  private void closed(Throwable cause) {
    boolean own = cause instanceof Libp2pException known && known.reason() != Reason.UNREACHABLE;
    fail(own ? cause : left("closed in the handshake", cause));
  }

  /// Returns the error for a peer that disconnects mid-handshake. After this host has authenticated
  /// itself, that means the peer expected another id.
  private Libp2pException left(String how, @Nullable Throwable cause) {
    return new Libp2pException(answered ? Reason.IDENTITY : Reason.UNREACHABLE, how, cause);
  }

  private void fail(Throwable cause) {
    if (!done) {
      done = true;
      link.close(cause);
      promise.fail(cause);
    }
  }
}
