package dev.parley.node.replication.confirm;

import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.RecordVerifier.Verdict;
import dev.parley.node.replication.verification.RecordVerifier.Verified;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Stores the records that siblings send, and confirms them. Confined to the libp2p event loop.
public final class ConfirmServer {

  /// Allows two streams per sibling: the one in use, and briefly its replacement.
  private static final StreamLimits STREAMS = new StreamLimits(2, 2);

  /// The server's timeout exceeds a sibling's idle timeout, so that the sibling closes an idle
  /// stream first.
  private static final RequestOptions REQUESTS =
      new RequestOptions(
          Prefix.INT32, ConfirmProtocol.MAX_REQUEST_BYTES, 60_000, ConfirmProtocol.MAX_IN_FLIGHT);

  /// The memory for the requests of all siblings.
  private static final long MAX_HELD_BYTES = 16 << 20;

  private final Host host;
  private final Predicate<PeerId> isSibling;
  private final RecordVerifier verifier;
  private final Function<List<SignedRecord>, Future<List<Outcome>>> writer;
  private final MessageBudget budget = new MessageBudget(MAX_HELD_BYTES);

  /// @param writer submits a sibling's records, and completes when they are durable
  public ConfirmServer(
      Host host,
      Predicate<PeerId> isSibling,
      RecordVerifier verifier,
      Function<List<SignedRecord>, Future<List<Outcome>>> writer) {
    this.host = host;
    this.isSibling = isSibling;
    this.verifier = verifier;
    this.writer = writer;
  }

  /// Registers the protocol handler. Must be called before the host listens.
  public void start() {
    host.handle(ConfirmProtocol.ID, STREAMS, this::serve);
  }

  private void serve(Stream stream) {
    PeerId peer = stream.connection().remotePeer();
    if (isSibling.test(peer)) {
      Requests.answer(stream, host.loop(), REQUESTS, budget, request -> answer(peer, request));
    } else {
      stream.reset();
    }
  }

  /// Verifies, stores and acknowledges a sibling's records. A failure resets the stream, which
  /// rejects them all.
  private Future<Buffer> answer(PeerId peer, Buffer request) {
    byte[] bytes = FramedStream.bytes(request);
    return verifier
        .workers()
        .run(() -> ConfirmProtocol.decode(bytes).stream().map(this::verify).toList())
        .compose(records -> store(records, peer.toString(), bytes.length))
        .map(Buffers::wrap);
  }

  private Verified verify(@Nullable SignedRecord record) {
    return record == null
        ? new Verified(null, Verdict.UNTIMELY, false)
        : verifier.verifyAheadOfGossip(record);
  }

  private Future<byte[]> store(List<Verified> records, String peer, int bytes) {
    byte[] allRefused = new byte[records.size()];
    if (verifier.debtMillis(peer) > 0) {
      return Future.succeededFuture(allRefused);
    }
    return verifier
        .store(records, peer, bytes, writer)
        .map(outcomes -> answers(records, outcomes))
        .otherwise(allRefused);
  }

  /// Encodes one status byte per record. `outcomes` covers only the valid records.
  private static byte[] answers(List<Verified> records, List<Outcome> outcomes) {
    byte[] answers = new byte[records.size()];
    Iterator<Outcome> outcome = outcomes.iterator();
    for (int i = 0; i < answers.length; i++) {
      boolean isValid = records.get(i).verdict() == Verdict.VALID;
      answers[i] = isValid ? answer(outcome.next()) : ConfirmProtocol.REFUSED;
    }
    return answers;
  }

  private static byte answer(Outcome outcome) {
    if (outcome.refusal() == null) {
      return ConfirmProtocol.CONFIRMED;
    }
    return outcome.refusal() == Refusal.STALE_PREV
        ? ConfirmProtocol.LACKS_OPS
        : ConfirmProtocol.REFUSED;
  }
}
