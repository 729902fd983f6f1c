package dev.parley.compat.direct;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.netty.Channels;
import dev.parley.compat.direct.ControlMessage.Goodbye;
import dev.parley.compat.direct.ControlMessage.Ping;
import dev.parley.compat.direct.ControlMessage.Pong;
import dev.parley.compat.direct.ControlMessage.Proof;
import dev.parley.compat.direct.DirectOptions.Deadlines;
import dev.parley.compat.direct.FrameClassifier.Finding;
import dev.parley.compat.direct.FrameClassifier.Flaw;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// An encrypted direct session with a p2p-chat or Parley peer. Reading starts when a handler is
/// set. Thread-safe; events are delivered on the session's context.
public final class DirectSession {

  /// The longest text that fits into a frame, in bytes of UTF-8.
  public static final int MAX_TEXT = DirectFrameReader.MAX_PAYLOAD - NaclBox.OVERHEAD;

  private static final int TOLD_ONE_BY_ONE = 5;
  private static final int TOLD_THEN = 25;
  private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

  /// The number of corrupt frames after which a session ends.
  private static final int MAX_DAMAGED = 100;

  private final Vertx vertx;
  private final Context context;
  private final NetSocket socket;
  private final DirectFrameReader reader;
  private final DirectFrameWriter writer;
  private final FrameClassifier classifier;
  private final DirectHello hello;
  private final String safetyCode;
  private final Promise<DirectEnd> closed = Promise.promise();
  private final IdleWatchdog watchdog;
  private final long watching;

  private @Nullable Handler<DirectEvent> handler;
  private boolean paused;
  private boolean reading;
  private int damaged;
  private int unreported;
  private boolean farewell;
  private @Nullable Throwable failure;

  DirectSession(
      Vertx vertx,
      NetSocket socket,
      DirectFrameReader reader,
      NaclBox box,
      byte[] own,
      byte[] theirs,
      boolean listener,
      DirectOptions options) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.socket = socket;
    this.reader = reader;
    NonceSequence marks = new NonceSequence(box, own, theirs);
    writer = new DirectFrameWriter(socket, box, marks);
    classifier =
        new FrameClassifier(
            box, marks, new NonceSequence(box, theirs, own), options.limits().unmarked());
    hello =
        new DirectHello(
            this,
            options.identity(),
            new AddressProof(listener, own, theirs),
            new AddressProof(!listener, theirs, own));
    safetyCode = SafetyCode.of(box, own, theirs);
    watchdog = new IdleWatchdog(options.deadlines(), System.nanoTime());
    watching = vertx.setPeriodic(checkInterval(options.deadlines()), _ -> checkTimeouts());
    socket.handler(this::arrived);
    socket.exceptionHandler(cause -> failure = cause);
    socket.endHandler(_ -> ended());
    socket.closeHandler(_ -> cut());
  }

  /// Sets the event handler and starts reading.
  public DirectSession handler(Handler<DirectEvent> handler) {
    onContext(() -> {
      this.handler = handler;
      return resumeReading();
    });
    return this;
  }

  /// Sends a line of text; completes when it was written.
  public Future<Void> send(String line) {
    byte[] text = line.getBytes(StandardCharsets.UTF_8);
    return onContext(() -> writer.write(NonceSequence.TEXT, text));
  }

  /// Pauses event delivery, which applies backpressure to the peer.
  public void pause() {
    onContext(this::pauseReading);
  }

  public void resume() {
    onContext(() -> {
      paused = false;
      return resumeReading();
    });
  }

  /// The safety code: 40 digits, equal on both sides if there is no man in the middle.
  public String safetyCode() {
    return safetyCode;
  }

  public SocketAddress remoteAddress() {
    return socket.remoteAddress();
  }

  /// Completes when the session ends, with the reason.
  public Future<DirectEnd> closed() {
    return closed.future();
  }

  /// Closes the session after everything was sent.
  public Future<Void> close() {
    return leave(null);
  }

  /// Sends a last line and closes the session.
  public Future<Void> leave(@Nullable String line) {
    return onContext(() -> part(line));
  }

  private Future<Void> part(@Nullable String line) {
    if (writer.isEnded() || closed.future().isComplete()) {
      return closed.future().mapEmpty();
    }
    if (line != null) {
      writer.write(NonceSequence.TEXT, line.getBytes(StandardCharsets.UTF_8));
    }
    control(new Goodbye());
    writer.end();
    // Force the close after a timeout, in case the peer has stopped reading.
    long timeoutTimer = vertx.setTimer(CLOSE_TIMEOUT_MILLIS, _ -> shut(DirectEnd.LEFT));
    closed.future().onComplete(_ -> vertx.cancelTimer(timeoutTimer));
    socket.end().onComplete(_ -> finish(DirectEnd.LEFT));
    return closed.future().mapEmpty();
  }

  private <T> Future<T> onContext(Callable<Future<T>> action) {
    if (Vertx.currentContext() == context) {
      return attempt(action);
    }
    Promise<T> promise = Promise.promise();
    context.runOnContext(_ -> attempt(action).onComplete(promise));
    return promise.future();
  }

  private static <T> Future<T> attempt(Callable<Future<T>> action) {
    try {
      return action.call();
    } catch (Exception e) {
      return Future.failedFuture(e);
    }
  }

  private void arrived(Buffer bytes) {
    reader.add(bytes);
    readFrames();
  }

  private void readFrames() {
    if (reading) {
      return;
    }
    reading = true;
    boolean completed = false;
    try {
      while (isOpen()) {
        byte[] payload = reader.nextPayload();
        if (payload == null) {
          break;
        }
        completed = true;
        take(classifier.inspect(payload));
      }
    } finally {
      reading = false;
    }
    watchdog.read(completed, reader.available() > 0 && isOpen(), System.nanoTime());
  }

  private static long checkInterval(Deadlines deadlines) {
    long shorter = Math.min(deadlines.frame().toMillis(), deadlines.silence().toMillis());
    return Math.max(1, shorter / IdleWatchdog.LOOKS);
  }

  private void checkTimeouts() {
    switch (watchdog.checkTimeouts(isOpen(), System.nanoTime())) {
      case STALLED -> shut(DirectEnd.STALLED);
      case SILENT -> shut(DirectEnd.SILENT);
      case ASK -> control(new Ping(0));
      case NOTHING -> {}
    }
  }

  private boolean isOpen() {
    return handler != null && !paused && !closed.future().isComplete();
  }

  private Future<Void> pauseReading() {
    paused = true;
    socket.pause();
    watchdog.read(false, false, System.nanoTime());
    return Future.succeededFuture();
  }

  private Future<Void> resumeReading() {
    readFrames();
    if (isOpen()) {
      watchdog.touch(System.nanoTime());
      socket.resume();
    }
    return Future.succeededFuture();
  }

  private void take(Finding finding) {
    if (finding.flaw() != null) {
      damaged(finding.flaw());
      return;
    }
    if (classifier.isExhausted()) {
      shut(DirectEnd.SPENT);
      return;
    }
    watchdog.touch(System.nanoTime());
    if (classifier.isMarked() && watchdog.begin()) {
      emit(new DirectEvent.ParleyFound());
      hello.begin();
    }
    if (finding.missing() > 0) {
      emit(new DirectEvent.Missing(finding.missing()));
    }
    if (finding.kind() == NonceSequence.TEXT) {
      String line = new String(finding.text(), StandardCharsets.UTF_8);
      farewell = line.startsWith("!") && line.endsWith(" left the chat");
      emit(new DirectEvent.Line(line));
    } else if (finding.kind() == NonceSequence.CONTROL) {
      handleControl(requireNonNull(finding.text()));
    }
  }

  private void damaged(Flaw flaw) {
    damaged++;
    unreported++;
    if (damaged > MAX_DAMAGED) {
      shut(DirectEnd.TOO_MUCH_DAMAGE);
    } else if (damaged <= TOLD_ONE_BY_ONE || damaged % TOLD_THEN == 0) {
      emit(new DirectEvent.Damaged(flaw.text(), unreported - 1));
      unreported = 0;
    }
  }

  private void handleControl(byte[] text) {
    ControlMessage control;
    try {
      control = ControlMessage.decode(text);
    } catch (MalformedException _) {
      damaged(Flaw.MEANINGLESS);
      return;
    }
    switch (control) {
      case Ping(long number) -> {
        // Skip the pong while the write queue is full.
        if (!writer.isFull()) {
          control(new Pong(number));
        }
      }
      case Proof proof -> hello.check(proof);
      case Goodbye _ -> farewell = true;
      case ControlMessage.Hello _, Pong _, ControlMessage.Unknown _ -> {}
    }
  }

  /// Sends a control message; fails unless the peer runs Parley.
  Future<Void> control(ControlMessage control) {
    return classifier.isMarked()
        ? writer.write(NonceSequence.CONTROL, control.encode())
        : Future.failedFuture(new DirectException("the other side is not Parley"));
  }

  void emit(DirectEvent event) {
    if (handler != null && !closed.future().isComplete()) {
      handler.handle(event);
    }
  }

  Vertx vertx() {
    return vertx;
  }

  /// Closes the session immediately, without waiting for pending writes.
  void shut(DirectEnd end) {
    if (!closed.future().isComplete()) {
      finish(end);
      Channels.abort(socket);
    }
  }

  private void ended() {
    if (writer.isEnded()) {
      finish(DirectEnd.LEFT);
    } else if (failure != null) {
      finish(farewell ? DirectEnd.PEER_LEFT : DirectEnd.RESET);
    } else if (reader.isInsideFrame()) {
      finish(DirectEnd.CUT_OFF);
    } else {
      finish(classifier.isMarked() && !farewell ? DirectEnd.NO_GOODBYE : DirectEnd.PEER_LEFT);
    }
  }

  /// Handles the received frames before the end is reported.
  private void cut() {
    if (writer.isEnded() || isOpen()) {
      ended();
    }
  }

  private void finish(DirectEnd end) {
    if (!closed.future().isComplete()) {
      vertx.cancelTimer(watching);
      writer.end();
      closed.complete(end);
      socket.close();
    }
  }
}
