package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.bus.SyncQuery.Span;
import dev.parley.libp2p.PeerId;
import dev.parley.protocol.Bytes;
import dev.parley.replica.Replica;
import dev.parley.replica.WorkerPool;
import dev.parley.sync.sketch.Sketch;
import dev.parley.sync.sketch.Symbols;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import java.util.function.ObjIntConsumer;

/** Answers the requests of one peer on one stream, in both versions of the protocol. */
final class SyncServer {

  /** Gossip may still be delivering newer records, so they are not compared. */
  static final long LIVE_EDGE_MS = 10_000;

  /** Records of one answer. */
  static final int MAX_RECORD_BYTES = 4 << 20;

  /**
   * The first answer to a fetch is smaller, because the peer has nothing to do until it arrives.
   */
  private static final int FIRST_FETCH_BYTES = 1 << 20;

  /**
   * What the servers of all peers share.
   *
   * @param reads limits how many reads of the store run at the same time
   * @param maxRecordBytes where answers are cut
   * @param forgeries takes how many forged records a peer has pushed
   */
  record Shared(
      FairQueue reads,
      SketchCache sketches,
      WorkerPool workers,
      int maxRecordBytes,
      ObjIntConsumer<PeerId> forgeries) {

    /** Half of the usual number of reader verticles: the others are for the users. */
    private static final int MAX_READS = 2;

    static Shared of(WorkerPool workers, int maxRecordBytes, ObjIntConsumer<PeerId> forgeries) {
      return new Shared(
          new FairQueue(MAX_READS), new SketchCache(), workers, maxRecordBytes, forgeries);
    }
  }

  private final Replica replica;
  private final PeerId peer;
  private final Random random;
  private final Shared shared;
  private final int session;
  private Bytes salt;
  private Span span;

  /** The days of the last request that named any. */
  private List<Integer> days = List.of();

  /** Whether the peer asked for the {@link CompactEncoding}. */
  private boolean compact;

  /** The position at which the last answer to a fetch was cut; the next search begins there. */
  private Bytes fetchedUpTo = Bytes.EMPTY;

  SyncServer(Replica replica, PeerId peer, Random random, Shared shared) {
    this.replica = replica;
    this.peer = peer;
    this.random = random;
    this.shared = shared;
    this.session = shared.sketches().newSession();
  }

  /** Answers an encoded request. Never fails: failures become error answers. */
  Future<byte[]> answer(byte[] frame) {
    SyncRequest<?> request;
    try {
      request = SyncCodec.decodeRequest(frame);
    } catch (Malformed e) {
      return Future.succeededFuture(malformed(e));
    }
    // Pushed records wait for the writer anyway.
    boolean reads = !(request instanceof SyncRequest.Hello || request instanceof SyncRequest.Push);
    Future<byte[]> answer =
        reads ? shared.reads().run(peer, () -> encoded(request)) : encoded(request);
    return answer.otherwise(
        failure ->
            failure instanceof Malformed
                ? malformed(failure)
                : error("unavailable", "the store cannot answer now"));
  }

  private static byte[] malformed(Throwable failure) {
    return error("malformed", failure.getMessage());
  }

  private static byte[] error(String code, String message) {
    return SyncCodec.encode(new SyncAnswer.Error(code, message));
  }

  private Future<byte[]> encoded(SyncRequest<?> request) {
    return answer(request).map(answer -> SyncCodec.encode(request, answer));
  }

  private Future<? extends SyncAnswer> answer(SyncRequest<?> request) {
    if (request instanceof SyncRequest.Roots) {
      return replica.ask(new SyncQuery.Roots());
    } else if (request instanceof SyncRequest.Level1 asked) {
      return replica.ask(new SyncQuery.Level1(asked.domain()));
    } else if (request instanceof SyncRequest.Leaves asked) {
      return replica.ask(new SyncQuery.Leaves(asked.domain(), asked.parents()));
    } else if (request instanceof SyncRequest.Items asked) {
      return replica.ask(new SyncQuery.Items(asked.domain(), asked.buckets(), replica.cutoffMs()));
    } else if (request instanceof SyncRequest.Records asked) {
      return replica.ask(
          new SyncQuery.ByKey(asked.domain(), asked.keys(), shared.maxRecordBytes()));
    } else if (request instanceof SyncRequest.Push pushed) {
      return store(pushed);
    } else if (request instanceof SyncRequest.Hello hello) {
      return Future.succeededFuture(greet(hello));
    } else if (span == null) {
      return Future.succeededFuture(new SyncAnswer.Error("order", "Hello comes first"));
    }
    return answerInSession(request);
  }

  private Future<SyncAnswer.Push> store(SyncRequest.Push pushed) {
    int all = pushed.records().size();
    return ChunkedStore.store(
            replica,
            pushed.domain(),
            pushed.records(),
            chunk -> {
              if (chunk.forged() > 0) {
                shared.forgeries().accept(peer, chunk.forged());
              }
            })
        .map(
            done ->
                new SyncAnswer.Push(
                    done.stored(), done.known(), all - done.stored() - done.known()));
  }

  private SyncAnswer.Hello greet(SyncRequest.Hello hello) {
    Bytes nonce = SyncRequest.Hello.newNonce(random);
    long edge = Math.max(0, replica.nowMs() - LIVE_EDGE_MS);
    salt = ShortKeys.salt(hello.nonce(), nonce);
    // This node's edge applies to both nodes, because the request has none.
    span = new Span(Math.max(hello.cutoffMs(), replica.cutoffMs()), edge);
    shared.sketches().remove(session);
    shared.sketches().expire(replica.nowMs());
    days = List.of();
    compact = false;
    fetchedUpTo = Bytes.EMPTY;
    return new SyncAnswer.Hello(nonce, replica.cutoffMs(), edge);
  }

  /** Answers requests that need a {@link SyncRequest.Hello} before them. */
  private Future<? extends SyncAnswer> answerInSession(SyncRequest<?> request) {
    if (request instanceof SyncRequest.Days asked) {
      return replica.ask(new SyncQuery.Days(asked.domain(), span.in(asked.domain())));
    } else if (request instanceof SyncRequest.BriefDays asked) {
      compact = true;
      return replica
          .ask(new SyncQuery.Days(asked.domain(), span.in(asked.domain())))
          .map(found -> new SyncAnswer.Days(CompactEncoding.of(found.days(), salt)));
    } else if (request instanceof SyncRequest.Sketch asked) {
      boolean compactCounts = compact;
      return sketch(asked)
          .compose(sketch -> shared.workers().run(() -> symbols(asked, sketch, compactCounts)));
    } else if (request instanceof SyncRequest.Fetch asked) {
      return fetch(asked);
    }
    SyncRequest.Day asked = (SyncRequest.Day) request;
    return replica.ask(
        new SyncQuery.Day(
            asked.domain(),
            asked.day(),
            span.in(asked.domain()),
            asked.after(),
            shared.maxRecordBytes()));
  }

  private Future<SyncAnswer.Records> fetch(SyncRequest.Fetch asked) {
    int maxBytes = shared.maxRecordBytes();
    int keyLength = compact ? CompactEncoding.KEY_LENGTH : Long.BYTES;
    return replica
        .ask(
            new SyncQuery.ByShortKey(
                asked.domain(),
                daysOf(asked.days()),
                span.in(asked.domain()),
                salt,
                ShortKeys.decode(asked.shortKeys(), keyLength),
                keyLength * Byte.SIZE,
                fetchedUpTo,
                fetchedUpTo.isEmpty() ? Math.min(FIRST_FETCH_BYTES, maxBytes) : maxBytes))
        .map(
            found -> {
              List<byte[]> records = found.records();
              fetchedUpTo =
                  found.more() && !records.isEmpty()
                      ? RecordPosition.of(asked.domain(), records.get(records.size() - 1)).bytes()
                      : Bytes.EMPTY;
              return found;
            });
  }

  private Future<Sketch> sketch(SyncRequest.Sketch asked) {
    List<Integer> named = daysOf(asked.days());
    Sketch cached = shared.sketches().get(session, asked.domain(), named);
    if (cached != null) {
      return Future.succeededFuture(cached);
    }
    return replica
        .ask(new SyncQuery.ShortKeys(asked.domain(), named, span.in(asked.domain()), salt))
        .map(
            found -> {
              Sketch sketch = new Sketch(found.shortKeys());
              shared.sketches().put(session, asked.domain(), named, sketch, replica.nowMs());
              return sketch;
            });
  }

  private static SyncAnswer.Sketch symbols(
      SyncRequest.Sketch asked, Sketch sketch, boolean compactCounts) {
    Symbols symbols = sketch.symbols(asked.from(), asked.count());
    if (compactCounts) {
      symbols.compactCounts(asked.from(), sketch.size());
    }
    return new SyncAnswer.Sketch(symbols.encode());
  }

  /** An empty list stands for the days that were named last. */
  private List<Integer> daysOf(List<Integer> named) {
    if (!named.isEmpty()) {
      days = named;
    }
    return days;
  }
}
