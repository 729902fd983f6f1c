package dev.parley.libp2p.transport;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A byte channel with two directions: a network link, an encrypted link, or one of the streams on
 * it. Only for the loop's thread.
 *
 * <p>A reader may leave bytes of a buffer unread. They are kept and offered again, first, when more
 * arrive or another reader is set; so a handshake reads its own bytes only, and the next layer gets
 * the rest. A buffer belongs to the duplex and is valid during the call only; a reader copies what
 * it keeps.
 */
public interface Duplex {

  /**
   * Sets the reader of incoming bytes. It is offered unread bytes first; it may be set inside a
   * reader.
   */
  void reader(Consumer<ByteBuf> reader);

  /** Stops offering bytes; after a bounded amount this stops the sender too (backpressure). */
  void pause();

  /** Offers bytes again, beginning with those that arrived during the pause. */
  void resume();

  /** Called once when the other side has said that it sends no more. */
  void endHandler(Runnable handler);

  /**
   * Called once when both directions have closed, never inside a call of the user; on the loop's
   * next turn if they already have. The cause is null after an orderly close.
   */
  void closeHandler(Consumer<@Nullable Throwable> handler);

  /** Sends bytes and takes ownership of the buffer. Writes of one loop turn are sent together. */
  void write(ByteBuf bytes);

  /** Whether so much waits to be sent that a writer should wait for {@link #drainHandler}. */
  boolean isFull();

  /** Called each time a full duplex has room again. */
  void drainHandler(Runnable handler);

  /** Half-closes the duplex: nothing more will be sent, but reading continues. */
  void end();

  /** Ends both directions after what was written is sent; a null cause is an orderly end. */
  void close(@Nullable Throwable cause);
}
