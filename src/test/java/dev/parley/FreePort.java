package dev.parley;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/// Finds ports for servers that start later, or start again. They are below the ephemeral ports,
/// which the system may give to any other test in the meantime.
public final class FreePort {

  private static final int FIRST_EPHEMERAL = 32_768;

  /// Test processes that run at the same time begin at different ports.
  private static final AtomicInteger NEXT = new AtomicInteger(new Random().nextInt(10_000, 30_000));

  private FreePort() {}

  public static int next() {
    while (NEXT.get() < FIRST_EPHEMERAL) {
      // It does not listen, since a starting child process would then keep the port in use.
      try (Socket socket = new Socket()) {
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(NEXT.getAndIncrement()));
        return socket.getLocalPort();
      } catch (IOException _) {
        // Another program uses it.
      }
    }
    throw new IllegalStateException("no port is free");
  }

  /// Waits until a local port refuses connections. Java closes a listener only at the next select
  /// of its event loop, and accepts until then. Also, a child process that another test is starting
  /// holds a copy of each socket for a moment.
  public static void awaitRefusal(int port) {
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> new Socket("127.0.0.1", port).close())
                .isInstanceOf(ConnectException.class));
  }
}
