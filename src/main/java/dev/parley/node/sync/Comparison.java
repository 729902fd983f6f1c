package dev.parley.node.sync;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.network.PeerDifferences.DayCounts;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.node.sync.wire.UnknownDomain;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two remote nodes record by record and stores nothing. Ranges with equal digests are
 * skipped; of the others, the records of both nodes are merged in order. Confined to one event
 * loop.
 *
 * <p>The newest records are left out, because gossip may still be delivering them.
 */
public final class Comparison {

  /** A node to compare, and its name in failures. */
  public record Side(String name, PeerId peer) {}

  public record Copy(long hlc, Address author, NodeId origin) {}

  /** A record that differs. The copy of a node that does not have it is null. */
  public record Difference(Domain domain, Hash key, @Nullable Copy left, @Nullable Copy right) {}

  /**
   * How many records of a domain were compared on each side, and how many of them differ.
   *
   * @param days the days that differ, with the records on the left as those that are here
   * @param complete whether all differences were counted
   */
  public record Total(
      Domain domain,
      long left,
      long right,
      long differences,
      List<DayCounts> days,
      boolean complete) {

    public Total {
      days = List.copyOf(days);
    }
  }

  /**
   * @param fromMs older messages were not compared, because they may be deleted
   * @param toMs newer records were not compared
   * @param totals one for each domain that both nodes and this program have
   */
  public record Result(long fromMs, long toMs, List<Total> totals) {

    public Result {
      totals = List.copyOf(totals);
    }

    public boolean equal() {
      return complete() && totals.stream().allMatch(total -> total.differences() == 0);
    }

    /** The domains that one of the nodes does not have. */
    public List<Domain> skipped() {
      return Stream.of(Domain.values())
          .filter(domain -> totals.stream().noneMatch(total -> total.domain() == domain))
          .toList();
    }

    /** Whether all differences were counted. */
    public boolean complete() {
      return totals.stream().allMatch(Total::complete);
    }
  }

  /** Receives the differences found. The returned future applies backpressure to the comparison. */
  public interface Listener {
    Future<Void> differ(List<Difference> found);
  }

  private final ComparedNode left;
  private final ComparedNode right;
  private final Bytes nonce;
  private final Listener listener;
  private final int enough;
  private final List<Total> totals = new ArrayList<>();
  @LateInit private Span span;

  Comparison(ComparedNode left, ComparedNode right, Random random, Listener listener) {
    this(left, right, random, listener, Integer.MAX_VALUE);
  }

  /**
   * @param enough the comparison of a domain may end after this many differences; then it begins
   *     with the newest day
   */
  Comparison(ComparedNode left, ComparedNode right, Random random, Listener listener, int enough) {
    this.left = left;
    this.right = right;
    this.listener = listener;
    this.enough = enough;
    this.nonce = SyncRequest.Hello.newNonce(random);
  }

  /** Compares two peers that the host is connected with. */
  public static Future<Result> between(Host host, Side left, Side right, Listener listener) {
    Listener onLoop = found -> onLoopOf(host, listener.differ(found));
    return Future.all(ComparedNode.open(host, left), ComparedNode.open(host, right))
        .compose(
            opened -> {
              ComparedNode one = opened.resultAt(0);
              ComparedNode other = opened.resultAt(1);
              return new Comparison(one, other, host.loop().random(), onLoop)
                  .run()
                  .onComplete(
                      done -> {
                        one.end();
                        other.end();
                      });
            });
  }

  private static Future<Void> onLoopOf(Host host, Future<Void> elsewhere) {
    Promise<Void> here = Promise.promise();
    elsewhere.onComplete(done -> host.loop().execute(() -> here.handle(done)));
    return here.future();
  }

  Future<Result> run() {
    return greet(0)
        // Repeat the handshake, so that both nodes use the later cutoff.
        .compose(first -> greet(first.fromMs()))
        .compose(
            both -> {
              span = both;
              return domain(0);
            })
        .map(done -> result());
  }

  private Result result() {
    if (totals.isEmpty()) {
      throw new Libp2pException(Reason.UNSUPPORTED, "the nodes have no kind of record in common");
    }
    return new Result(span.fromMs(), span.toMs(), totals);
  }

  private Future<Span> greet(long cutoff) {
    return ComparedNode.both(left, right, new SyncRequest.Hello(nonce, cutoff))
        .map(
            pair -> {
              long from = Math.max(pair.left().cutoffMs(), pair.right().cutoffMs());
              long to = Math.min(pair.left().edgeMs(), pair.right().edgeMs());
              return new Span(Math.max(cutoff, from), to, /* isPrivate= */ false);
            });
  }

  /** Returns the range that is within the retention of both nodes. */
  private Future<Range> kept(Domain domain) {
    Range all = span.in(domain);
    if (domain != Domain.FILES) {
      return Future.succeededFuture(all);
    }
    // Request digests first: a node without the domain does not understand the cutoff request.
    return ComparedNode.both(left, right, new SyncRequest.Digests(domain, List.of(all)))
        .compose(known -> ComparedNode.both(left, right, new SyncRequest.Cutoff(domain)))
        .map(pair -> all.since(Math.max(pair.left().cutoffMs(), pair.right().cutoffMs())));
  }

  private Future<Total> compare(Domain domain, Range compared) {
    RangeMerge merge = new RangeMerge(left, right, domain, compared, listener, enough);
    return new DomainComparison(left, right, domain, compared, merge, enough != Integer.MAX_VALUE)
        .run(span.toMs());
  }

  private Future<Void> domain(int number) {
    if (number == Domain.values().length) {
      return Future.succeededFuture();
    }
    Domain domain = Domain.of(number);
    return kept(domain)
        .compose(compared -> compare(domain, compared))
        .map(totals::add)
        .recover(
            failure ->
                failure instanceof UnknownDomain
                    ? Future.succeededFuture()
                    : Future.failedFuture(failure))
        .compose(done -> domain(number + 1));
  }
}
