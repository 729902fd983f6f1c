package dev.parley.libp2p.net;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.transport.RawConnection;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Anybody can make a node dial a WebSocket server of theirs.
class HostileServerAttackTest {

  private static final Vertx VERTX = Vertx.vertx();
  private static final Dials DIALS = Dials.on(VERTX, null);

  private final Promise<Void> disconnected = Promise.promise();

  @AfterAll
  static void stop() {
    await(VERTX.close());
  }

  /// Starts a server and returns its URL. The attack gets the headers of a correct answer.
  private String server(BiConsumer<NetSocket, String> attack) {
    return "http://127.0.0.1:"
        + await(
                VERTX
                    .createNetServer()
                    .connectHandler(socket -> {
                      socket.exceptionHandler(_ -> {}).closeHandler(disconnected::tryComplete);
                      socket.handler(
                          RecordParser.newDelimited(
                              "\r\n\r\n",
                              request -> {
                                socket.handler(_ -> {});
                                attack.accept(socket, accepting(request.toString()));
                              }));
                    })
                    .listen(0, "127.0.0.1"))
            .actualPort();
  }

  private static String accepting(String request) {
    String key = request.substring(request.indexOf("key: ") + 5).lines().findFirst().orElseThrow();
    return String.format(
        Locale.ROOT,
        "HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: %s\r\n",
        WebSocketListener.acceptHeader(key));
  }

  /// A server that accepts, and sends frames in the same packet.
  private String sending(String hex) {
    byte[] frames = HexFormat.of().parseHex(hex);
    return server((socket, head) -> socket.write(Buffer.buffer(head + "\r\n").appendBytes(frames)));
  }

  private static Future<Libp2pException> untilClosed(RawConnection link) {
    Promise<Libp2pException> cause = Promise.promise();
    link.closeHandler(why -> cause.complete((Libp2pException) why));
    link.reader(_ -> {});
    return cause.future();
  }

  private static void flood(NetSocket socket, Buffer bytes) {
    socket.write(bytes).onSuccess(_ -> VERTX.runOnContext(_ -> flood(socket, bytes)));
  }

  @Test
  void a_server_that_never_answers_is_left_at_the_timeout() {
    Libp2pException failure = DIALS.withTimeout(300).failure(server((_, _) -> {}));

    assertThat(failure.reason()).isEqualTo(Reason.TIMEOUT);
  }

  @Test
  void endless_headers_end_the_connection() {
    String url =
        server((socket, head) -> {
          socket.write(head);
          flood(socket, Buffer.buffer("A: b\r\n".repeat(100)));
        });

    assertThat(DIALS.failure(url)).hasMessageContaining("too long");
    await(disconnected.future());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sec-WebSocket-Accept: cached",
        "Upgrade: h2c",
        "Sec-WebSocket-Extensions: permessage-deflate"
      })
  void an_answer_to_another_request_or_with_compression_is_refused(String header) {
    String url =
        server((socket, head) ->
            socket.write(head.replaceFirst("\r\n", "\r\n" + header + "\r\n") + "\r\n"));

    assertThat(DIALS.failure(url).reason()).isEqualTo(Reason.VIOLATION);
    await(disconnected.future());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 302 forged\r\nLocation: a\nforged\r\n\r\n",
        "HTTP/1.1 302 OK\r\nLocation: \u001b[2Jforged\r\n\r\n",
        "SSH-2.0-forged\r\n"
      })
  void the_server_cannot_write_lines_into_the_log(String answer) {
    assertThat(DIALS.failure(server((socket, _) -> socket.write(answer))))
        .hasMessageNotContaining("forged");
  }

  @ParameterizedTest
  @CsvSource({
    "827f0000000040000000, a frame of a gibibyte",
    "827fffffffffffffffff, a negative length",
    "810161, text",
    "82810000000061, a mask",
    "c20161, a compressed frame",
    "800161, a continuation of nothing",
    "897e0100, a long ping"
  })
  void an_invalid_frame_ends_the_link(String frame, String what) {
    Libp2pException cause = DIALS.use(sending(frame), HostileServerAttackTest::untilClosed);

    assertThat(cause.reason()).as(what).isEqualTo(Reason.VIOLATION);
  }

  @Test
  void a_flood_of_pings_ends_the_link() {
    assertThat(DIALS.use(sending("8900".repeat(20_000)), HostileServerAttackTest::untilClosed))
        .hasMessageContaining("too many pings");
  }

  @Test
  void an_endless_message_is_not_collected() {
    Buffer fragment =
        Buffer.buffer(HexFormat.of().parseHex("007e1000")).appendBytes(new byte[4096]);
    String url =
        server((socket, head) -> {
          socket.write(Buffer.buffer(head + "\r\n").appendShort((short) 0x0200));
          flood(socket, fragment);
        });

    assertThat(DIALS.use(url, HostileServerAttackTest::untilClosed))
        .hasMessageContaining("more than the reader can take");
  }
}
