package dev.parley.compat.demos.server.l2ps;

import dev.parley.base.LateInit;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.compat.demos.server.QueueDelivery;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A connected address of a network, with all its connections. */
final class Member implements QueueDelivery.Recipient {

  private final String address;
  private final L2psReplies answers;
  private final Set<L2psSession> sessions = new LinkedHashSet<>();

  /** Messages that go through the queue although the member was connected. */
  private final Set<String> live = new HashSet<>();

  @LateInit private QueueDelivery delivery;

  Member(String address, L2psReplies answers) {
    this.address = address;
    this.answers = answers;
  }

  String address() {
    return address;
  }

  Set<L2psSession> sessions() {
    return sessions;
  }

  QueueDelivery delivery() {
    return delivery;
  }

  void delivery(QueueDelivery own) {
    delivery = own;
  }

  /**
   * Whether messages must go through the offline queue, because it has a backlog, or the client
   * uses explicit acknowledgements.
   */
  boolean takesFromQueue() {
    return delivery.isBehind()
        || sessions.stream().anyMatch(session -> session.receipts().usesClientAcks());
  }

  /** Marks a queued message as live, not as stored while the member was offline. */
  void awaits(Letter letter) {
    live.add(name(letter.from(), letter.hash()));
  }

  /** Clears the live flag of a message that was not queued after all. */
  void awaitsNoMore(Letter letter) {
    live.remove(name(letter.from(), letter.hash()));
  }

  private static String name(String from, String hash) {
    return from + '/' + hash;
  }

  void send(byte[] frame) {
    List.copyOf(sessions).forEach(session -> session.pushes().push(frame));
  }

  /** Whether the memory budget can buffer a message until its delivery is confirmed. */
  boolean hasRoomFor(Letter letter) {
    return sessions.stream()
        .allMatch(session -> session.receipts().haveRoom(letter.content().length()));
  }

  /** Sends a message to all connections; completes when it has arrived at one of them. */
  Future<Void> pass(byte[] letter) {
    List<Future<Void>> arrived = new ArrayList<>(1);
    List.copyOf(sessions).forEach(session -> arrived.add(session.receipts().pass(letter)));
    return any(arrived);
  }

  @Override
  public boolean isThere() {
    return sessions.stream().anyMatch(session -> session.socket().isOpen());
  }

  /** Sends to all connections; a message has arrived when one of them has it. */
  @Override
  public List<Future<Void>> send(List<WaitingLetter> letters) {
    List<Boolean> waited = new ArrayList<>(letters.size());
    letters.forEach(letter -> waited.add(!live.remove(name(letter.from(), letter.hash()))));
    List<List<Future<Void>>> arrived = new ArrayList<>(1);
    List.copyOf(sessions).forEach(session -> arrived.add(send(session, letters, waited)));
    if (arrived.size() == 1) {
      return arrived.get(0);
    }
    List<Future<Void>> somewhere = new ArrayList<>(letters.size());
    for (int i = 0; i < letters.size(); i++) {
      int letter = i;
      somewhere.add(any(arrived.stream().map(one -> one.get(letter)).toList()));
    }
    return somewhere;
  }

  private List<Future<Void>> send(
      L2psSession session, List<WaitingLetter> letters, List<Boolean> waited) {
    List<byte[]> frames = new ArrayList<>(letters.size());
    List<String> ids = new ArrayList<>(letters.size());
    for (int i = 0; i < letters.size(); i++) {
      WaitingLetter letter = letters.get(i);
      String ackId = session.receipts().idOf(letter.sequence());
      frames.add(
          answers.message(letter.from(), letter.content(), letter.hash(), waited.get(i), ackId));
      ids.add(ackId);
    }
    return session.receipts().send(frames, ids);
  }

  private static Future<Void> any(List<Future<Void>> futures) {
    return switch (futures.size()) {
      case 0 -> Future.failedFuture("the client is gone");
      case 1 -> futures.get(0);
      default -> Future.any(futures).mapEmpty();
    };
  }
}
