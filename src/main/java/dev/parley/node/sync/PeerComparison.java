package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.network.PeerDifferences;
import dev.parley.node.bus.network.PeerDifferences.DomainDifference;
import dev.parley.node.bus.network.PeerDifferences.RecordDifference;
import dev.parley.node.sync.Comparison.Copy;
import dev.parley.node.sync.Comparison.Difference;
import dev.parley.node.sync.Comparison.Result;
import dev.parley.node.sync.Comparison.Side;
import dev.parley.node.sync.Comparison.Total;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares this node with a connected peer, and stores nothing. Confined to the libp2p event loop.
 */
final class PeerComparison {

  /** The maximum number of differing records to list; the others are only counted. */
  static final int MAX_RECORDS = 100;

  /** The timeout of a comparison, which is below the HTTP idle timeout. */
  static final long TIMEOUT_MILLIS = 20_000;

  private final List<RecordDifference> found = new ArrayList<>();

  private PeerComparison() {}

  static Future<PeerDifferences> run(Host host, SyncServer own, PeerId peer) {
    ComparedNode here = new ComparedNode("this node", new LoopbackChannel(own));
    return ComparedNode.open(host, new Side("the peer", peer))
        .compose(there -> new PeerComparison().run(host.loop(), here, there));
  }

  private Future<PeerDifferences> run(Loop loop, ComparedNode here, ComparedNode there) {
    Promise<PeerDifferences> done = Promise.promise();
    Loop.Timer timeout =
        loop.schedule(
            TIMEOUT_MILLIS,
            () -> {
              there.end();
              done.tryFail(
                  new Libp2pException(
                      Reason.TIMEOUT, "the comparison took more than 20 seconds: try again later"));
            });
    new Comparison(here, there, loop.random(), this::add, MAX_RECORDS)
        .run()
        .map(this::differences)
        .onComplete(
            compared -> {
              timeout.cancel();
              there.end();
              if (compared.succeeded()) {
                done.tryComplete(compared.result());
              } else {
                done.tryFail(compared.cause());
              }
            });
    return done.future();
  }

  private Future<Void> add(List<Difference> differences) {
    differences.stream()
        .limit(MAX_RECORDS - found.size())
        .map(PeerComparison::record)
        .forEach(found::add);
    return Future.succeededFuture();
  }

  private static RecordDifference record(Difference difference) {
    Copy known = difference.left() == null ? difference.right() : difference.left();
    return new RecordDifference(
        difference.domain(),
        difference.key(),
        Hlc.physicalMs(requireNonNull(known).hlc()),
        difference.left() != null,
        difference.right() != null);
  }

  /**
   * Summarizes a domain. Lists no days if no record differs, since a record in transit can make
   * digests differ.
   */
  private static DomainDifference domain(Total total) {
    boolean equal = total.complete() && total.differences() == 0;
    return new DomainDifference(
        total.domain(), total.left(), total.right(), equal ? List.of() : total.days());
  }

  private PeerDifferences differences(Result result) {
    List<DomainDifference> domains = result.totals().stream().map(PeerComparison::domain).toList();
    long all = result.totals().stream().mapToLong(Total::differences).sum();
    return new PeerDifferences(
        result.fromMs(), result.toMs(), domains, found, result.complete() && all == found.size());
  }
}
