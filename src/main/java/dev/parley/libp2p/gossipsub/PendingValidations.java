package dev.parley.libp2p.gossipsub;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.pubsub.Validation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Messages that wait for the application's validation. Their number and their bytes are limited
/// for each peer and in total; backpressure stops peers with many.
final class PendingValidations {

  private static final Logger LOG = LoggerFactory.getLogger(PendingValidations.class);

  /// The maximum number of duplicate senders tracked per pending message. Further ones may be sent
  /// the message again, and are not penalized if it is invalid.
  private static final int MAX_COPIES = 32;

  private final GossipLimits limits;

  /// The pending bytes per peer at which reading from that peer pauses.
  private final int peerBytes;

  private final long timeoutMillis;
  private final Loop loop;
  private final Verdict verdict;
  private final Map<MessageId, Pending> pending = new LinkedHashMap<>();
  private final Set<Peer> paused = new LinkedHashSet<>();
  private long bytes;

  /// Receives a message's validation result, with the other peers that sent it meanwhile.
  interface Verdict {
    void on(EncodedMessage message, Peer peer, List<Peer> others, Validation validation);
  }

  private static final class Pending {
    private final EncodedMessage message;
    private final Peer peer;
    private final long due;
    private List<Peer> others = List.of();

    private Pending(EncodedMessage message, Peer peer, long due) {
      this.message = message;
      this.peer = peer;
      this.due = due;
    }
  }

  PendingValidations(GossipLimits limits, long timeoutMillis, Loop loop, Verdict verdict) {
    this.limits = limits;
    this.peerBytes = limits.budgetBytes() / 32;
    this.timeoutMillis = timeoutMillis;
    this.loop = loop;
    this.verdict = verdict;
  }

  /// Whether the validation queue can accept a message. Half of its bytes are reserved for mesh
  /// peers with little pending, so that a flood from others cannot displace them.
  boolean hasRoom(Peer peer, EncodedMessage message) {
    int length = message.field().length;
    boolean mayUseReserve =
        peer.pendingBytes + length <= 2 * peerBytes && peer.isPreferredIn(message.joinedTopic());
    return bytes + length <= (mayUseReserve ? limits.budgetBytes() : limits.budgetBytes() / 2)
        && peer.pending < limits.pendingPerPeer()
        && pending.size() < limits.pendingTotal();
  }

  int size() {
    return pending.size();
  }

  void validate(EncodedMessage message, Peer peer) {
    Future<Validation> judgement = judge(message);
    if (judgement.isComplete()) {
      verdict.on(message, peer, List.of(), result(judgement));
      return;
    }
    Pending entry = new Pending(message, peer, loop.now() + timeoutMillis);
    pending.put(message.messageId(), entry);
    peer.pending++;
    peer.pendingBytes += message.field().length;
    bytes += message.field().length;
    if (peer.pending >= limits.pendingPerPeer() / 2
        || peer.pendingBytes >= peerBytes
        || isCrowded()) {
      pause(peer);
    }
    judgement.onComplete(_ -> {
      if (loop.isHere()) {
        settle(entry, result(judgement));
      } else {
        loop.execute(() -> settle(entry, result(judgement)));
      }
    });
  }

  private static Future<Validation> judge(EncodedMessage message) {
    try {
      Future<Validation> judgement =
          requireNonNull(message.joinedTopic().validator()).apply(message);
      return judgement == null ? Future.succeededFuture(Validation.IGNORE) : judgement;
    } catch (RuntimeException e) {
      LOG.warn("the validator of {} failed", message.topic(), e);
      return Future.succeededFuture(Validation.IGNORE);
    }
  }

  private static Validation result(Future<Validation> judgement) {
    boolean given = judgement.succeeded() && judgement.result() != null;
    return given ? judgement.result() : Validation.IGNORE;
  }

  /// Adds a peer that sent a copy of a pending message; false if it isn't pending.
  boolean copied(MessageId id, Peer peer) {
    Pending entry = pending.isEmpty() ? null : pending.get(id);
    if (entry == null) {
      return false;
    }
    if (entry.others.isEmpty()) {
      entry.others = new ArrayList<>(2);
    }
    if (entry.peer != peer && entry.others.size() < MAX_COPIES && !entry.others.contains(peer)) {
      entry.others.add(peer);
    }
    return true;
  }

  private void settle(Pending entry, Validation validation) {
    if (pending.remove(entry.message.messageId(), entry)) {
      entry.peer.pending--;
      entry.peer.pendingBytes -= entry.message.field().length;
      bytes -= entry.message.field().length;
      verdict.on(entry.message, entry.peer, entry.others, validation);
      resumeSome();
    }
  }

  /// Ends validations after a timeout; the message is then ignored.
  void expire() {
    List<Pending> late = new ArrayList<>();
    for (Pending entry : pending.values()) {
      if (entry.due > loop.now()) {
        break;
      }
      late.add(entry);
    }
    late.forEach(entry -> settle(entry, Validation.IGNORE));
  }

  void remove(Peer peer) {
    paused.remove(peer);
  }

  private boolean isCrowded() {
    return pending.size() >= limits.pendingTotal() / 4 * 3;
  }

  private void pause(Peer peer) {
    if (!peer.gone && paused.add(peer)) {
      peer.hold();
    }
  }

  /// Resumes paused peers only well below the limit (hysteresis).
  private void resumeSome() {
    if (paused.isEmpty() || pending.size() > limits.pendingTotal() / 2) {
      return;
    }
    for (Peer peer : List.copyOf(paused)) {
      if (peer.pending <= limits.pendingPerPeer() / 4
          && peer.pendingBytes < peerBytes
          && paused.remove(peer)) {
        peer.release();
      }
    }
  }
}
