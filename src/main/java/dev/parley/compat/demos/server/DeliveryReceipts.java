package dev.parley.compat.demos.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Confirms that messages have reached a client: by the pong to a ping sent after them, or by
/// explicit acknowledgements if the client opted in at registration.
public final class DeliveryReceipts {

  /// The registration field by which a client opts in to explicit acknowledgements.
  public static final String ACKS = "acks";

  private final Socket socket;
  private final PushQueue pushes;
  private final Map<String, Promise<Void>> awaited = new HashMap<>();
  private boolean acknowledged;
  private long unproven;
  private @Nullable Future<Void> ping;
  private @Nullable Future<Void> nextPing;

  public DeliveryReceipts(Socket socket, PushQueue pushes) {
    this.socket = socket;
    this.pushes = pushes;
    socket
        .ended()
        .onComplete(_ -> {
          List<Promise<Void>> never = List.copyOf(awaited.values());
          awaited.clear();
          never.forEach(promise -> promise.fail("the client is gone"));
        });
  }

  /// Switches to acknowledgements by the client.
  public void useClientAcks(boolean acknowledges) {
    acknowledged = acknowledges;
  }

  public boolean usesClientAcks() {
    return acknowledged;
  }

  /// The id with which the client acknowledges a message.
  public @Nullable String idOf(long sequence) {
    return acknowledged ? Long.toString(sequence) : null;
  }

  /// Whether the memory budget can buffer one more message until its delivery is confirmed.
  public boolean haveRoom(int bytes) {
    return socket.canHoldUnconfirmed(unproven, unproven + bytes);
  }

  /// Sends a message directly, bypassing the offline queue.
  ///
  /// @return completes when delivery is confirmed, and fails if it cannot be; the caller must
  ///   retain the message until then
  public Future<Void> sendDirectly(byte[] letter) {
    addUnconfirmed(letter.length);
    return pushes
        .push(letter)
        .compose(_ -> confirmed())
        .onComplete(_ -> addUnconfirmed(-letter.length));
  }

  private void addUnconfirmed(int bytes) {
    socket.updateUnconfirmed(unproven, unproven + bytes);
    unproven += bytes;
  }

  /// Sends a ping after all written messages; messages written while one is pending share the next.
  private Future<Void> confirmed() {
    if (ping == null) {
      ping = socket.confirm();
      Future<Void> sent = ping;
      sent.onComplete(_ -> ping = null);
      return sent;
    }
    if (nextPing == null) {
      nextPing =
          ping.transform(_ -> {
            nextPing = null;
            return confirmed();
          });
    }
    return nextPing;
  }

  /// Sends messages, and tracks their delivery.
  ///
  /// @param letters their frames
  /// @param ids their [`ids`][#idOf]
  /// @return a future for each, which completes when delivery is confirmed, and fails if it cannot
  ///   be
  public List<Future<Void>> send(List<byte[]> letters, List<String> ids) {
    List<Future<Void>> sent = new ArrayList<>(letters.size());
    letters.forEach(letter -> sent.add(pushes.push(letter)));
    if (!acknowledged) {
      Future<Void> arrived = Future.join(sent).compose(_ -> socket.confirm());
      return Collections.nCopies(letters.size(), arrived);
    }
    List<Future<Void>> acknowledged = new ArrayList<>(letters.size());
    for (String id : ids) {
      Promise<Void> word = Promise.promise();
      if (socket.isOpen()) {
        awaited.put(id, word);
      } else {
        word.fail("the client is gone");
      }
      acknowledged.add(word.future());
    }
    return acknowledged;
  }

  /// Handles a client's acknowledgement of a message.
  public void acknowledged(Json id) {
    Promise<Void> word = awaited.remove(id.text());
    if (word != null) {
      word.complete();
    }
  }
}
