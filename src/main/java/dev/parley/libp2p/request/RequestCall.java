package dev.parley.libp2p.request;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Stream;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/// A single request on its own stream, with a timeout.
final class RequestCall {

  private final Loop loop;
  private final Buffer question;
  private final RequestOptions options;
  private final Promise<Buffer> answer = Promise.promise();
  @LateInit private Loop.Timer timer;
  private @Nullable FramedStream framed;

  RequestCall(Loop loop, Buffer question, RequestOptions options) {
    this.loop = loop;
    this.question = question;
    this.options = options;
  }

  Future<Buffer> on(Future<Stream> opening) {
    timer = loop.schedule(options.timeoutMillis(), this::late);
    opening.onComplete(this::ask, this::failed);
    return answer.future();
  }

  private void ask(Stream stream) {
    if (answer.future().isComplete()) {
      stream.reset();
      return;
    }
    framed = new FramedStream(stream, options.prefix(), options.maxLength());
    stream.closeHandler(this::closed);
    framed.failureHandler(
        failure -> failed(new Libp2pException(Reason.VIOLATION, failure.getMessage())));
    framed.endHandler(
        _ -> failed(new Libp2pException(Reason.RESET, "the other side ended without an answer")));
    framed.write(question);
    stream.end();
    framed.handler(this::answered);
  }

  /// Completes the request. The timer keeps running, to reset a stream that the peer leaves open.
  private void answered(Buffer message) {
    if (!answer.tryComplete(message)) {
      requireNonNull(framed).reset();
    }
  }

  private void late() {
    Libp2pException late =
        new Libp2pException(
            Reason.TIMEOUT, "no answer came within " + options.timeoutMillis() + " ms");
    if (framed != null) {
      framed.reset();
    }
    answer.tryFail(late);
  }

  private void closed(@Nullable Throwable cause) {
    failed(
        cause != null
            ? cause
            : new Libp2pException(Reason.RESET, "the stream was closed without an answer"));
  }

  private void failed(Throwable cause) {
    timer.cancel();
    answer.tryFail(cause);
  }
}
