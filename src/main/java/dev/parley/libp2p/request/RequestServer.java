package dev.parley.libp2p.request;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles the requests of one stream: several in parallel, with responses in order.
final class RequestServer {

  private static final Logger LOG = LoggerFactory.getLogger(RequestServer.class);

  /// The size below which a message is not charged to the budget, since a stream holds only a few.
  private static final int MIN_COUNTED = 4 << 10;

  private final Stream stream;
  private final FramedStream framed;
  private final Loop loop;
  private final RequestOptions options;
  private final Function<Buffer, Future<Buffer>> answers;
  private final ArrayDeque<Future<Buffer>> pending = new ArrayDeque<>();
  private final Promise<Void> done = Promise.promise();
  @LateInit private Loop.Timer timer;
  private long lastProgress;

  /// The bytes of requests that wait for their response, and of responses that are not sent.
  private int held;

  private boolean ended;
  private boolean paused;
  private boolean closed;

  RequestServer(
      FramedStream framed,
      Loop loop,
      RequestOptions options,
      Function<Buffer, Future<Buffer>> answers) {
    this.stream = framed.stream();
    this.framed = framed;
    this.loop = loop;
    this.options = options;
    this.answers = answers;
  }

  /// Starts to read; the future completes when the stream has closed.
  Future<Void> start() {
    lastProgress = loop.now();
    timer = loop.schedule(options.timeoutMillis(), this::check);
    stream.closeHandler(this::closed);
    stream.drainHandler(_ -> progress());
    framed.endHandler(_ -> {
      ended = true;
      progress();
    });
    framed.handler(this::asked);
    return done.future();
  }

  private void asked(Buffer question) {
    int counted = counted(question);
    hold(counted);
    if (closed) {
      return;
    }
    Future<Buffer> answer = answer(question).andThen(done -> answered(counted, done.result()));
    pending.add(answer);
    if (answer.isComplete()) {
      progress();
    } else {
      holdBack();
    }
  }

  private Future<Buffer> answer(Buffer question) {
    Future<Buffer> answer;
    try {
      answer = answers.apply(question);
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
    if (answer.isComplete()) {
      return answer;
    }
    Promise<Buffer> onLoop = Promise.promise();
    answer.onComplete(done ->
        loop.execute(() -> {
          onLoop.handle(done);
          progress();
        }));
    return onLoop.future();
  }

  private void answered(int request, @Nullable Buffer response) {
    hold((response == null ? 0 : counted(response)) - request);
  }

  private static int counted(Buffer message) {
    return message.length() < MIN_COUNTED ? 0 : message.length();
  }

  private void hold(int bytes) {
    held += bytes;
    if (bytes != 0) {
      framed.holds(held);
    }
  }

  /// Sends the responses that are next in order, and reads on if the limit allows.
  private void progress() {
    lastProgress = loop.now();
    while (!closed && !stream.writeQueueFull() && isNextReady()) {
      Future<Buffer> next = pending.poll();
      if (next.failed()) {
        LOG.debug("a request in {} failed: {}", stream.protocol(), next.cause().toString());
        closed = true;
        framed.reset();
        return;
      }
      int counted = counted(next.result());
      framed.write(next.result()).onComplete(_ -> hold(-counted));
    }
    if (ended && pending.isEmpty()) {
      stream.end();
    }
    holdBack();
  }

  private boolean isNextReady() {
    return !pending.isEmpty() && pending.peek().isComplete();
  }

  private void holdBack() {
    boolean full = pending.size() >= options.maxPending() || stream.writeQueueFull();
    if (full && !paused) {
      paused = true;
      framed.pause();
    } else if (!full && paused) {
      paused = false;
      framed.resume();
    }
  }

  private void check() {
    long silent = loop.now() - lastProgress;
    if (silent >= options.timeoutMillis()) {
      framed.reset();
    } else {
      timer = loop.schedule(options.timeoutMillis() - silent, this::check);
    }
  }

  private void closed(Throwable cause) {
    closed = true;
    timer.cancel();
    pending.clear();
    framed.reset();
    done.complete();
  }
}
