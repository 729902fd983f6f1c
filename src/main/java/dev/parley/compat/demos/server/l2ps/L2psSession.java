package dev.parley.compat.demos.server.l2ps;

import dev.parley.compat.demos.server.DeliveryReceipts;
import dev.parley.compat.demos.server.OrderedReplies;
import dev.parley.compat.demos.server.PushQueue;
import dev.parley.compat.demos.server.Socket;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/// The state of a connection: its identity and its pending messages.
final class L2psSession {

  private final Socket socket;
  private final PushQueue pushes;
  private final DeliveryReceipts receipts;
  private @Nullable Room room;
  private @Nullable Member member;

  /// The pending replies to the client's messages that are still being stored.
  final OrderedReplies turns = new OrderedReplies();

  L2psSession(Vertx vertx, Socket socket) {
    this.socket = socket;
    this.pushes = new PushQueue(vertx, socket);
    this.receipts = new DeliveryReceipts(socket, pushes);
  }

  PushQueue pushes() {
    return pushes;
  }

  DeliveryReceipts receipts() {
    return receipts;
  }

  Socket socket() {
    return socket;
  }

  @Nullable Room room() {
    return room;
  }

  @Nullable Member member() {
    return member;
  }

  /// Sets the connection's registration, or clears it with nulls.
  void setRegistration(@Nullable Member newMember, @Nullable Room newRoom) {
    member = newMember;
    room = newRoom;
  }

  void requireRegistered(String refusal) {
    if (room == null) {
      throw L2psError.Code.REGISTRATION_REQUIRED.because(refusal);
    }
  }
}
