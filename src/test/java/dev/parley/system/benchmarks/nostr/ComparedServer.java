package dev.parley.system.benchmarks.nostr;

import dev.parley.protocol.Bytes;
import io.vertx.core.Future;

/// A server under the benchmark's load. Requests are signed in advance, so that signing takes no
/// CPU time from the server. Each fails unless the server has done all that it asks for.
interface ComparedServer {

  int CHATS = 1_000;
  int CONNECTIONS = 128;
  int PAGE = 50;
  int LISTENERS = 1_000;

  /// A signed request. A connection carries one at a time.
  interface Request {
    Future<?> send(int connection);
  }

  /// The connections of all listeners.
  interface Listeners {
    Future<?> close();
  }

  long pid();

  /// Signs a message for one of the chats. The request completes when the server has stored it.
  Request send(int chat, Bytes ciphertext);

  /// Prepares a read of the latest page of a chat.
  ///
  /// @param isCompressed whether to offer the compression that Chromium offers for this protocol
  Request read(int chat, boolean isCompressed);

  /// Signs a message for all listeners.
  Request broadcast(Bytes ciphertext);

  /// Connects the listeners, and returns when all are ready for broadcasts.
  Listeners listen(Runnable onDelivery);
}
