package dev.parley.compat.demos.client;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A connection that closes must not lose messages, since the server may have deleted them.
class ServerConnectionTest {

  private final Vertx vertx = Vertx.vertx();
  private final WebSocketClient sockets = vertx.createWebSocketClient();
  private final ScriptedServer server = ScriptedServer.start(vertx);

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void close_waits_for_all_frames_when_one_is_finished_just_as_the_socket_closes() {
    server.script((_, _) -> {
      for (int i = 0; i < 3; i++) {
        server.push(ScriptedServer.frame("message", new JsonObject().put("number", i)));
      }
    });

    Future<WebSocket> connected = sockets.connect(server.options().port(), "127.0.0.1", "/");

    assertThat(await(connected.compose(this::askAndClose))).containsExactly(0, 1, 2);
  }

  /// Returns the numbers of the messages that were stored when the close completed.
  private Future<List<Integer>> askAndClose(WebSocket socket) {
    SlowOwner owner = new SlowOwner();
    ServerConnection connection =
        new ServerConnection(vertx, vertx.getOrCreateContext(), server.options(), socket, owner);
    connection.write("{}");
    return connection.close().map(_ -> List.copyOf(owner.stored));
  }

  /// Stores the first message when the socket closes, and each of the others after a delay.
  private final class SlowOwner implements ServerConnection.Owner {
    private final List<Integer> stored = new ArrayList<>();
    private final Promise<Void> closed = Promise.promise();

    @Override
    public Future<Void> received(ServerConnection from, JsonObject frame) {
      int number = DemosFrameReader.payload(frame).getInteger("number");
      Future<Void> ready = number == 0 ? closed.future() : vertx.timer(10);
      return ready.onSuccess(_ -> stored.add(number));
    }

    @Override
    public void failed(ServerConnection connection, Throwable reason) {
      closed.tryFail(reason);
    }

    @Override
    public void closed(ServerConnection connection) {
      closed.tryComplete();
    }
  }
}
