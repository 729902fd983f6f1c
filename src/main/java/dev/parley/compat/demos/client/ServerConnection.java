package dev.parley.compat.demos.client;

import dev.parley.base.netty.Channels;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A WebSocket to a server. It delivers frames one at a time, also while it closes, since some
/// servers delete messages as soon as they are sent. Runs on one event loop.
final class ServerConnection {

  interface Owner {
    /// Handles a frame; the next one follows when the future completes.
    Future<Void> received(ServerConnection from, JsonObject frame);

    /// Called when the connection is dead, or has exceeded a limit.
    void failed(ServerConnection connection, Throwable reason);

    void closed(ServerConnection connection);
  }

  private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);

  /// How long a closing connection waits for the next frame.
  private static final long DRAIN_MS = 3_000;

  /// The maximum number of drain periods that a closing connection waits.
  private static final int MAX_DRAINS = 20;

  private final Vertx vertx;
  private final Context context;
  private final DemosOptions options;
  private final WebSocket socket;
  private final Owner owner;
  private final Promise<Void> drained = Promise.promise();

  private boolean busy;
  private boolean closing;
  private boolean closed;
  private boolean progress;
  private int silentTicks;
  private int resumes;

  ServerConnection(
      Vertx vertx, Context context, DemosOptions options, WebSocket socket, Owner owner) {
    this.vertx = vertx;
    this.context = context;
    this.options = options;
    this.socket = socket;
    this.owner = owner;
    socket.textMessageHandler(this::received);
    socket.pongHandler(_ -> silentTicks = 0);
    socket.exceptionHandler(failure -> owner.failed(this, failure));
    socket.closeHandler(_ -> {
      closed = true;
      owner.closed(this);
      finishIfIdle();
    });
    keepAlive();
  }

  private void received(String text) {
    silentTicks = 0;
    Optional<JsonObject> frame = DemosFrameReader.parse(text);
    if (frame.isEmpty()) {
      LOG.debug("demos_frame_unreadable url={} length={}", options.url(), text.length());
      return;
    }
    Future<Void> done = owner.received(this, frame.get());
    if (!done.isComplete()) {
      busy = true;
      socket.pause();
      done.onComplete(_ -> context.runOnContext(_ -> resumeReading()));
    }
  }

  private void resumeReading() {
    busy = false;
    progress = true;
    silentTicks = 0;
    resumes++;
    socket.resume();
    finishIfIdle();
  }

  /// Finishes closing once all buffered frames are delivered. A resumed socket delivers its next
  /// frame in a later task, so a check scheduled before the resume is stale.
  private void finishIfIdle() {
    if (closed) {
      int resumesBefore = resumes;
      context.runOnContext(_ -> {
        if (!busy && resumes == resumesBefore) {
          drained.tryComplete();
        }
      });
    }
  }

  /// Sends a frame; does nothing if the connection is closing.
  void write(String frame) {
    if (!closing && !closed) {
      socket.writeTextMessage(frame);
    }
  }

  private void keepAlive() {
    vertx.setTimer(
        options.keepAlive().toMillis(),
        _ -> {
          if (closing || closed) {
            return;
          }
          if (!busy && silentTicks++ > 1) {
            owner.failed(this, new IOException("it shows no sign of life"));
          } else {
            socket.writePing(Buffer.buffer());
            keepAlive();
          }
        });
  }

  /// Closes the connection; completes when all received frames were handled. It gives up if no
  /// frame arrives for 3 s, or after a minute.
  Future<Void> close() {
    if (!closing) {
      closing = true;
      if (!closed) {
        socket.close();
      }
      drain(MAX_DRAINS);
      finishIfIdle();
    }
    return drained.future();
  }

  private void drain(int more) {
    progress = false;
    long timer =
        vertx.setTimer(
            DRAIN_MS,
            _ -> {
              if (more > 0 && (busy || progress)) {
                drain(more - 1);
              } else {
                Channels.abort(socket);
                drained.tryComplete();
              }
            });
    drained.future().onComplete(_ -> vertx.cancelTimer(timer));
  }
}
