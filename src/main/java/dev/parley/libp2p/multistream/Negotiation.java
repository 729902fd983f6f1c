package dev.parley.libp2p.multistream;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Exchanges messages until both sides agree or one fails. Bytes after the last message stay on the
/// duplex for the next reader.
final class Negotiation {

  interface Side {

    void onMessage(String message, Negotiation negotiation);
  }

  private final Duplex duplex;
  private final Side side;
  private final Promise<String> agreement = Promise.promise();
  @LateInit private Loop.Timer timeout;
  private @Nullable ByteBuf said;
  private @Nullable String agreed;
  private @Nullable Libp2pException failure;
  private boolean over;

  Negotiation(Duplex duplex, Side side) {
    this.duplex = duplex;
    this.side = side;
  }

  Future<String> start(Loop loop, long timeoutMillis) {
    timeout =
        loop.schedule(
            timeoutMillis,
            () -> giveUp(Reason.TIMEOUT, "no protocol was agreed on in " + timeoutMillis + " ms"));
    duplex.endHandler(
        () -> giveUp(Reason.CLOSED, "the other side went away before a protocol was agreed on"));
    duplex.closeHandler(this::closed);
    speak();
    duplex.reader(this::received);
    return agreement.future();
  }

  /// Queues a message; all messages of one step are sent together.
  void say(String message) {
    MultistreamMessage.write(words(), message);
  }

  void sayList(List<String> protocols) {
    MultistreamMessage.writeList(words(), protocols);
  }

  void agree(String protocol) {
    agreed = protocol;
  }

  void refuse(Reason reason, String why) {
    failure = new Libp2pException(reason, why);
  }

  private void received(ByteBuf bytes) {
    if (over) {
      return;
    }
    receive(bytes);
    speak();
    if (failure != null) {
      fail(failure, true);
    } else if (agreed != null) {
      over = true;
      timeout.cancel();
      agreement.complete(agreed);
    }
  }

  private void receive(ByteBuf bytes) {
    try {
      String message;
      while (agreed == null
          && failure == null
          && (message = MultistreamMessage.tryRead(bytes)) != null) {
        side.onMessage(message, this);
      }
    } catch (MalformedException e) {
      refuse(Reason.VIOLATION, e.getMessage());
    }
  }

  private ByteBuf words() {
    if (said == null) {
      said = Unpooled.buffer(64);
    }
    return said;
  }

  private void speak() {
    if (said != null) {
      ByteBuf words = said;
      said = null;
      duplex.write(words);
    }
  }

  private void giveUp(Reason reason, String why) {
    fail(new Libp2pException(reason, why), true);
  }

  private void closed(@Nullable Throwable cause) {
    fail(
        cause != null ? cause : new Libp2pException(Reason.CLOSED, "closed while negotiating"),
        false);
  }

  private void fail(Throwable cause, boolean close) {
    if (over) {
      return;
    }
    over = true;
    timeout.cancel();
    if (close) {
      duplex.close(cause);
    }
    agreement.fail(cause);
  }
}
