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
import java.util.stream.IntStream;

/// A connected address of a network, with all its connections. A message goes to every connection,
/// and is delivered once one of them confirms it. Confined to one event loop.
final class Member implements QueueDelivery.Recipient {

  /// Identifies a message among those for this member.
  private record MessageId(String from, String hash) {}

  /// A message from the queue, and whether it was stored while the member was offline.
  private record QueuedMessage(WaitingLetter letter, boolean wasOffline) {}

  private final String address;
  private final L2psReplies replies;
  private final Set<L2psSession> sessions = new LinkedHashSet<>();

  /// Messages that go through the queue although the member was connected.
  private final Set<MessageId> liveMessages = new HashSet<>();

  @LateInit private QueueDelivery delivery;

  Member(String address, L2psReplies replies) {
    this.address = address;
    this.replies = replies;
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

  void setDelivery(QueueDelivery delivery) {
    this.delivery = delivery;
  }

  /// Whether messages must go through the offline queue, because it has a backlog, or the client
  /// uses explicit acknowledgements.
  boolean requiresQueue() {
    return delivery.isBehind()
        || sessions.stream().anyMatch(session -> session.receipts().usesClientAcks());
  }

  /// Marks a queued message as live, not as stored while the member was offline.
  void markLive(Letter letter) {
    liveMessages.add(new MessageId(letter.from(), letter.hash()));
  }

  /// Clears the live flag of a message that was not queued after all.
  void unmarkLive(Letter letter) {
    liveMessages.remove(new MessageId(letter.from(), letter.hash()));
  }

  /// Whether the memory budget can buffer a message until its delivery is confirmed.
  boolean hasRoomFor(Letter letter) {
    return sessions.stream()
        .allMatch(session -> session.receipts().haveRoom(letter.content().length()));
  }

  @Override
  public boolean isConnected() {
    return sessions.stream().anyMatch(session -> session.socket().isOpen());
  }

  /// Sends a frame to all connections, without waiting for a confirmation.
  void push(byte[] frame) {
    List.copyOf(sessions).forEach(session -> session.pushes().push(frame));
  }

  /// Sends a message's frame without the queue; completes when a connection has confirmed it.
  Future<Void> sendDirectly(byte[] frame) {
    List<Future<Void>> confirmations = new ArrayList<>(1);
    for (L2psSession session : List.copyOf(sessions)) {
      confirmations.add(session.receipts().sendDirectly(frame));
    }
    return firstConfirmation(confirmations);
  }

  /// Sends queued messages to all connections, and clears their live flags.
  @Override
  public List<Future<Void>> send(List<WaitingLetter> letters) {
    List<QueuedMessage> messages = new ArrayList<>(letters.size());
    for (WaitingLetter letter : letters) {
      boolean wasLive = liveMessages.remove(new MessageId(letter.from(), letter.hash()));
      messages.add(new QueuedMessage(letter, !wasLive));
    }
    List<List<Future<Void>>> confirmationsBySession = new ArrayList<>(1);
    for (L2psSession session : List.copyOf(sessions)) {
      confirmationsBySession.add(sendTo(session, messages));
    }
    if (confirmationsBySession.size() == 1) {
      return confirmationsBySession.getFirst();
    }
    return IntStream.range(0, messages.size())
        .mapToObj(i -> confirmationsBySession.stream().map(ofSession -> ofSession.get(i)).toList())
        .map(Member::firstConfirmation)
        .toList();
  }

  /// Sends queued messages to one connection, and returns a confirmation for each.
  private List<Future<Void>> sendTo(L2psSession session, List<QueuedMessage> messages) {
    List<byte[]> frames = new ArrayList<>(messages.size());
    List<String> ackIds = new ArrayList<>(messages.size());
    for (QueuedMessage message : messages) {
      WaitingLetter letter = message.letter();
      String ackId = session.receipts().idOf(letter.sequence());
      frames.add(
          replies.message(
              letter.from(), letter.content(), letter.hash(), message.wasOffline(), ackId));
      ackIds.add(ackId);
    }
    return session.receipts().send(frames, ackIds);
  }

  /// Succeeds with the first of one message's confirmations, and fails if all of them do.
  private static Future<Void> firstConfirmation(List<Future<Void>> confirmations) {
    return switch (confirmations.size()) {
      case 0 -> Future.failedFuture("the client is gone");
      case 1 -> confirmations.getFirst();
      default -> Future.any(confirmations).mapEmpty();
    };
  }
}
