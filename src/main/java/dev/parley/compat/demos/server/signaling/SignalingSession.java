package dev.parley.compat.demos.server.signaling;

import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.compat.demos.server.DeliveryReceipts;
import dev.parley.compat.demos.server.OrderedReplies;
import dev.parley.compat.demos.server.PushQueue;
import dev.parley.compat.demos.server.Socket;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of a connection: its id and its pending messages.
final class SignalingSession {

  private final Socket socket;
  private final PushQueue pushes;
  private final DeliveryReceipts receipts;
  private @Nullable String id;
  private @Nullable String challenge;

  /// The pending replies to the client's messages that are still being stored.
  final OrderedReplies turns = new OrderedReplies();

  SignalingSession(Vertx vertx, Socket socket) {
    this.socket = socket;
    this.pushes = new PushQueue(vertx, socket);
    this.receipts = new DeliveryReceipts(socket, pushes);
  }

  Socket socket() {
    return socket;
  }

  PushQueue pushes() {
    return pushes;
  }

  DeliveryReceipts receipts() {
    return receipts;
  }

  @Nullable String id() {
    return id;
  }

  void id(String registered) {
    id = registered;
    challenge = null;
  }

  /// Returns the challenge issued to this connection for its registration.
  @Nullable String challenge() {
    return challenge;
  }

  void challenge(String fresh) {
    challenge = fresh;
  }

  void answer(byte[] frame) {
    socket.send(frame);
  }

  List<Future<Void>> deliver(List<WaitingLetter> letters) {
    List<byte[]> frames = new ArrayList<>(letters.size());
    List<String> ids = new ArrayList<>(letters.size());
    for (WaitingLetter letter : letters) {
      String ackId = receipts.idOf(letter.sequence());
      frames.add(ServerFrames.message(letter.content(), letter.from(), letter.timeMs(), ackId));
      ids.add(ackId);
    }
    return receipts.send(frames, ids);
  }
}
