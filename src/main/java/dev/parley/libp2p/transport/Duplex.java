package dev.parley.libp2p.transport;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A bidirectional byte channel: a raw connection, an encrypted one, or a multiplexed stream.
/// Confined to the host's event loop.
///
/// A reader may leave bytes unconsumed. They are offered again when more arrive or another reader
/// is set, so a handshake reads only its own bytes and the next layer gets the rest. A buffer is
/// valid only during the call, so a reader must copy what it keeps.
public interface Duplex {

  /// Sets the reader of incoming bytes. It is offered unread bytes first; it may be set inside a
  /// reader.
  void reader(Consumer<ByteBuf> reader);

  /// Stops offering bytes; after a bounded amount this stops the sender too (backpressure).
  void pause();

  /// Offers bytes again, beginning with those that arrived during the pause.
  void resume();

  /// Sets the handler that is called once when the peer half-closes.
  void endHandler(Runnable handler);

  /// Sets the handler that is called once when both directions have closed. It is never called
  /// reentrantly, and runs in the next turn if they already have. The cause is null after a
  /// graceful close.
  void closeHandler(Consumer<@Nullable Throwable> handler);

  /// Sends bytes and takes ownership of the buffer. Writes of one loop turn are sent together.
  void write(ByteBuf bytes);

  /// Whether the write queue is full, so that a writer should wait for [#drainHandler].
  boolean isFull();

  /// Sets the handler that is called whenever a full write queue has drained.
  void drainHandler(Runnable handler);

  /// Half-closes the duplex: nothing more will be sent, but reading continues.
  void end();

  /// Ends both directions after what was written is sent; a null cause is an orderly end.
  void close(@Nullable Throwable cause);
}
