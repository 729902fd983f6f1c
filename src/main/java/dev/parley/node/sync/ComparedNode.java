package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.Comparison.Copy;
import dev.parley.node.sync.Comparison.Side;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.node.sync.wire.UnknownDomain;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One of the two nodes of a {@link Comparison}. Its error messages are prefixed with its name. */
final class ComparedNode {

  private final String name;
  private final SyncChannel channel;

  ComparedNode(String name, SyncChannel channel) {
    this.name = name;
    this.channel = channel;
  }

  static Future<ComparedNode> open(Host host, Side side) {
    return host.open(side.peer(), SyncProtocol.RANGES)
        .map(stream -> new ComparedNode(side.name(), new StreamChannel(stream, host.loop())))
        .recover(failure -> Future.failedFuture(named(side.name(), failure)));
  }

  record Pair<A>(A left, A right) {}

  /** Sends a request to both nodes concurrently. */
  static <A extends SyncResponse> Future<Pair<A>> both(
      ComparedNode left, ComparedNode right, SyncRequest<A> request) {
    Future<A> one = left.ask(request);
    Future<A> other = right.ask(request);
    return Future.all(one, other).map(done -> new Pair<>(one.result(), other.result()));
  }

  <A extends SyncResponse> Future<A> ask(SyncRequest<A> request) {
    return channel
        .ask(request)
        .recover(
            failure ->
                Future.failedFuture(
                    failure instanceof UnknownDomain ? failure : named(name, failure)));
  }

  /** A failure because of an invalid response. */
  Libp2pException violation(String what) {
    return new Libp2pException(Reason.VIOLATION, name + ": " + what);
  }

  private static Libp2pException named(String name, Throwable failure) {
    Reason reason = failure instanceof Libp2pException known ? known.reason() : Reason.VIOLATION;
    return new Libp2pException(reason, name + ": " + failure.getMessage());
  }

  /** A node's copy of a record, and the hash of its encoding. */
  record HashedCopy(Copy copy, Bytes hash) {}

  /** Fetches the node's current copies of these records. */
  Future<Map<Hash, HashedCopy>> copies(Domain domain, List<Hash> keys) {
    return copies(domain, keys, new HashMap<>());
  }

  private Future<Map<Hash, HashedCopy>> copies(
      Domain domain, List<Hash> keys, Map<Hash, HashedCopy> found) {
    return ask(new SyncRequest.Records(domain, keys))
        .compose(
            answer -> {
              Hash last = read(domain, answer.records(), found);
              if (!answer.more()) {
                return Future.succeededFuture(found);
              }
              int at = keys.indexOf(last);
              return at < 0
                  ? Future.failedFuture(violation("it sends other records than requested"))
                  : copies(domain, keys.subList(at + 1, keys.size()), found);
            });
  }

  /** Adds records to {@code found} and returns the key of the last one. */
  private @Nullable Hash read(Domain domain, List<byte[]> records, Map<Hash, HashedCopy> found) {
    Hash last = null;
    for (byte[] encoded : records) {
      SignedRecord record;
      try {
        record = RecordCodec.decode(domain, encoded);
      } catch (MalformedException e) {
        throw violation("it has a malformed record: " + e.getMessage());
      }
      Copy copy = new Copy(record.hlc(), record.author(), record.signed().origin());
      last = record.key();
      found.put(last, new HashedCopy(copy, Bytes.of(Blake3.hash(encoded))));
    }
    return last;
  }

  void end() {
    if (channel instanceof StreamChannel stream) {
      stream.end();
    }
  }
}
