package dev.parley.libp2p.net;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.FreePort;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport.Listener;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TcpTransportTest {

  private static final long TIMEOUT = 5_000;

  private Vertx vertx;
  private VertxLoop loop;
  private TcpTransport transport;

  @BeforeEach
  void start() {
    use(Vertx.vertx());
  }

  private void use(Vertx started) {
    vertx = started;
    loop = VertxLoop.of(vertx);
    transport = new TcpTransport(loop);
  }

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  @Test
  void bytes_travel_both_ways_over_ip4() throws Exception {
    assertThat(echoed("/ip4/127.0.0.1/tcp/0", "hello")).isEqualTo("hello");
  }

  @Test
  void bytes_travel_both_ways_over_ip6() throws Exception {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null);

    assertThat(echoed("/ip6/::1/tcp/0", "hello")).isEqualTo("hello");
  }

  @Test
  void bytes_travel_over_the_jdks_own_sockets() throws Exception {
    stop();
    use(Vertx.vertx(new VertxOptions().setPreferNativeTransport(false)));

    assertThat(echoed("/ip4/127.0.0.1/tcp/0", "hello")).isEqualTo("hello");
  }

  @Test
  void bytes_travel_over_native_sockets_if_available() throws Exception {
    stop();
    use(Vertx.vertx(new VertxOptions().setPreferNativeTransport(true)));

    assertThat(echoed("/ip4/127.0.0.1/tcp/0", "hello")).isEqualTo("hello");
  }

  @Test
  void a_name_is_looked_up() throws Exception {
    Listener listener = listen("/ip4/127.0.0.1/tcp/0", TcpTransportTest::echo);

    RawConnection link = dial("/dns4/localhost/tcp/" + listener.address().port());

    assertThat(link.remoteAddress()).isEqualTo(listener.address());
  }

  @Test
  void a_name_that_nobody_knows_cannot_be_dialled() {
    assertThatThrownBy(() -> dial("/dns4/nobody.invalid/tcp/4001"))
        .cause()
        .satisfies(failure -> assertThat(reason(failure)).isEqualTo(Reason.UNREACHABLE));
  }

  @Test
  void a_port_where_nobody_listens_cannot_be_dialled() throws Exception {
    Listener listener = listen("/ip4/127.0.0.1/tcp/0", TcpTransportTest::echo);
    onLoop(listener::close);

    assertThatThrownBy(() -> dial(listener.address().toString()))
        .cause()
        .satisfies(failure -> assertThat(reason(failure)).isEqualTo(Reason.UNREACHABLE));
  }

  @Test
  void a_port_is_free_as_soon_as_its_listener_has_closed() throws Exception {
    Listener first = listen("/ip4/127.0.0.1/tcp/" + FreePort.next(), TcpTransportTest::echo);

    Listener second =
        onLoop(() ->
            first.close().compose(_ -> transport.listen(first.address(), TcpTransportTest::echo)));

    assertThat(second.address()).isEqualTo(first.address());
  }

  @Test
  void a_port_that_is_taken_cannot_be_listened_on() throws Exception {
    Listener listener = listen("/ip4/127.0.0.1/tcp/0", TcpTransportTest::echo);

    assertThatThrownBy(() -> listen(listener.address().toString(), TcpTransportTest::echo))
        .cause()
        .hasMessageContaining("cannot listen on " + listener.address());
  }

  @Test
  void a_wildcard_is_expanded_to_real_addresses() throws Exception {
    Listener listener = listen("/ip4/0.0.0.0/tcp/0", TcpTransportTest::echo);

    assertThat(listener.reachable())
        .isNotEmpty()
        .allSatisfy(address -> {
          assertThat(address.host()).isNotEqualTo("0.0.0.0");
          assertThat(address.port()).isEqualTo(listener.address().port());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_ip4_wildcard_does_not_listen_on_ip6(boolean nativeSockets) throws Exception {
    stop();
    use(Vertx.vertx(new VertxOptions().setPreferNativeTransport(nativeSockets)));

    Listener listener = listen("/ip4/0.0.0.0/tcp/0", TcpTransportTest::echo);

    // This is the address of the socket, which is :: if it is dual-stack.
    assertThat(listener.address().toString()).startsWith("/ip4/0.0.0.0/");
    assertThat(listener.reachable()).allMatch(address -> address.toString().startsWith("/ip4/"));
  }

  @Test
  void unread_bytes_are_offered_to_the_next_reader() throws Exception {
    CompletableFuture<String> rest = new CompletableFuture<>();
    Listener listener =
        listen(
            "/ip4/127.0.0.1/tcp/0",
            link ->
                link.reader(bytes -> {
                  bytes.skipBytes(2);
                  link.reader(left -> {
                    rest.complete(left.toString(StandardCharsets.UTF_8));
                    left.skipBytes(left.readableBytes());
                  });
                }));
    RawConnection link = dial(listener.address().toString());

    loop.execute(() -> link.write(text("abcdef")));

    assertThat(await(rest)).isEqualTo("cdef");
  }

  @Test
  void a_paused_reader_stops_the_writer() throws Exception {
    CompletableFuture<RawConnection> accepted = new CompletableFuture<>();
    Listener listener = listen("/ip4/127.0.0.1/tcp/0", accepted::complete);
    RawConnection writer = dial(listener.address().toString());
    RawConnection reader = await(accepted);
    CompletableFuture<Long> sent = new CompletableFuture<>();
    loop.execute(() -> reader.pause());

    loop.execute(() -> fill(writer, 0, sent));

    // Whatever the system buffers on the way, it is bounded; and reading makes room again.
    assertThat(await(sent)).isLessThan(64L << 20);
    CompletableFuture<Boolean> drained = new CompletableFuture<>();
    loop.execute(() -> {
      writer.drainHandler(() -> drained.complete(writer.isFull()));
      reader.reader(bytes -> bytes.skipBytes(bytes.readableBytes()));
      reader.resume();
    });
    assertThat(await(drained)).isFalse();
  }

  /// Writes until the link has been full for a while.
  private void fill(RawConnection link, long sent, CompletableFuture<Long> total) {
    long more = sent;
    while (!link.isFull()) {
      link.write(Unpooled.wrappedBuffer(new byte[64 << 10]));
      more += 64 << 10;
    }
    long sum = more;
    loop.schedule(
        100,
        () -> {
          if (link.isFull()) {
            total.complete(sum);
          } else {
            fill(link, sum, total);
          }
        });
  }

  @Test
  void a_writer_that_ignores_backpressure_loses_the_link() throws Exception {
    CompletableFuture<RawConnection> accepted = new CompletableFuture<>();
    Listener listener = listen("/ip4/127.0.0.1/tcp/0", accepted::complete);
    RawConnection writer = dial(listener.address().toString());
    await(accepted);
    CompletableFuture<Throwable> closed = new CompletableFuture<>();

    loop.execute(() -> {
      writer.closeHandler(closed::complete);
      for (int i = 0; i < 64; i++) {
        writer.write(Unpooled.wrappedBuffer(new byte[1 << 20]));
      }
    });

    assertThat(reason(await(closed))).isEqualTo(Reason.LIMIT);
  }

  @Test
  void one_side_may_half_close_and_keep_reading() throws Exception {
    Listener listener =
        listen(
            "/ip4/127.0.0.1/tcp/0",
            link -> {
              link.reader(bytes -> bytes.skipBytes(bytes.readableBytes()));
              link.endHandler(() -> {
                link.write(text("the answer"));
                link.end();
              });
            });
    RawConnection link = dial(listener.address().toString());
    CompletableFuture<String> answer = new CompletableFuture<>();
    CompletableFuture<String> closed = new CompletableFuture<>();

    loop.execute(() -> {
      link.reader(bytes ->
          answer.complete(
              bytes.readCharSequence(bytes.readableBytes(), StandardCharsets.UTF_8).toString()));
      link.endHandler(() -> {});
      link.closeHandler(cause -> closed.complete(String.valueOf(cause)));
      link.write(text("a question"));
      link.end();
    });

    assertThat(await(answer)).isEqualTo("the answer");
    assertThat(await(closed)).isEqualTo("null");
  }

  @Test
  void what_was_written_before_a_close_arrives() throws Exception {
    CompletableFuture<String> heard = new CompletableFuture<>();
    Listener listener =
        listen(
            "/ip4/127.0.0.1/tcp/0",
            link ->
                link.reader(bytes ->
                    heard.complete(
                        bytes
                            .readCharSequence(bytes.readableBytes(), StandardCharsets.UTF_8)
                            .toString())));
    RawConnection link = dial(listener.address().toString());

    loop.execute(() -> {
      link.write(text("farewell"));
      link.close(null);
    });

    assertThat(await(heard)).isEqualTo("farewell");
  }

  @Test
  void a_close_handler_set_late_is_still_called() throws Exception {
    Listener listener = listen("/ip4/127.0.0.1/tcp/0", TcpTransportTest::echo);
    RawConnection link = dial(listener.address().toString());
    CompletableFuture<String> first = new CompletableFuture<>();
    CompletableFuture<String> second = new CompletableFuture<>();
    loop.execute(() -> {
      link.closeHandler(_ -> first.complete("closed"));
      link.close(null);
    });
    await(first);

    loop.execute(() -> link.closeHandler(_ -> second.complete("closed")));

    assertThat(await(second)).isEqualTo("closed");
  }

  @Test
  void handlers_run_on_the_loops_own_context() throws Exception {
    CompletableFuture<Boolean> isOnContext = new CompletableFuture<>();
    Listener listener =
        listen(
            "/ip4/127.0.0.1/tcp/0",
            link ->
                link.reader(bytes -> {
                  bytes.skipBytes(bytes.readableBytes());
                  isOnContext.complete(loop.context().isCurrent());
                }));
    RawConnection link = dial(listener.address().toString());

    loop.execute(() -> link.write(text("x")));

    assertThat(await(isOnContext)).isTrue();
  }

  private String echoed(String listen, String said) throws Exception {
    Listener listener = listen(listen, TcpTransportTest::echo);
    RawConnection link = dial(listener.address().toString());
    CompletableFuture<String> heard = new CompletableFuture<>();
    loop.execute(() -> {
      link.reader(bytes ->
          heard.complete(
              bytes.readCharSequence(bytes.readableBytes(), StandardCharsets.UTF_8).toString()));
      link.write(text(said));
    });
    return await(heard);
  }

  private static void echo(RawConnection link) {
    link.reader(bytes -> link.write(bytes.readRetainedSlice(bytes.readableBytes())));
  }

  private static io.netty.buffer.ByteBuf text(String text) {
    return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
  }

  private Listener listen(String address, Consumer<RawConnection> accepted) throws Exception {
    return onLoop(() -> transport.listen(Multiaddr.parse(address), accepted));
  }

  private RawConnection dial(String address) throws Exception {
    return onLoop(() -> transport.dial(Multiaddr.parse(address), TIMEOUT));
  }

  private <T> T onLoop(Supplier<Future<T>> call) throws Exception {
    CompletableFuture<T> result = new CompletableFuture<>();
    loop.execute(() -> call.get().onComplete(result::complete, result::completeExceptionally));
    return await(result);
  }

  private static Reason reason(Throwable failure) {
    return ((Libp2pException) failure).reason();
  }
}
