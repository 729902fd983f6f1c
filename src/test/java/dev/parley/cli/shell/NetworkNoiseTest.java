package dev.parley.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NetworkNoiseTest {

  private static final String NETTY = "io.netty.util.concurrent.DefaultPromise";
  private static final String VERTX = "io.vertx.core.net.impl.ConnectionBase";

  private final NetworkNoise filter = new NetworkNoise();

  @Test
  void a_class_of_a_network_library_gets_a_few_lines_and_then_one_a_minute() {
    assertThat(logged(VERTX, 0, new Exception())).isEqualTo(5);
    assertThat(logged(VERTX, 60_000, new Exception())).isEqualTo(1);
    assertThat(logged(NETTY, 60_000, new Exception())).isEqualTo(5);
    assertThat(logged("dev.parley.node.Node", 60_000, new Exception())).isEqualTo(100);
  }

  @Test
  void a_connection_that_breaks_while_a_stream_is_refused_is_not_logged() {
    Exception thrown = new NullPointerException();
    String type = "io.vertx.core.http.impl.http2.codec.Http2ConnectionImpl";
    thrown.setStackTrace(
        new StackTraceElement[] {new StackTraceElement(type, "onConnectionError", null, 1)});

    assertThat(logged(NETTY, 0, thrown)).isZero();
    assertThat(logged(NETTY, 0, new NullPointerException())).isEqualTo(5);
  }

  @Test
  void a_failed_write_to_a_lost_member_is_not_logged_as_a_bug() {
    StackTraceElement fail = new StackTraceElement("io.vertx.core.Promise", "fail", null, 1);
    String write = "io.vertx.core.net.impl.DelegatingChannelPromise";
    Exception thrown = new IllegalStateException();

    thrown.setStackTrace(
        new StackTraceElement[] {fail, new StackTraceElement(write, "tryFailure", null, 1)});
    assertThat(logged("dev.parley.cli.node.NodeCommand", 0, thrown)).isZero();
    thrown.setStackTrace(new StackTraceElement[] {fail});
    assertThat(logged("dev.parley.cli.node.NodeCommand", 0, thrown)).isEqualTo(100);
  }

  /// How many of 100 errors pass.
  private long logged(String logger, long millis, Exception thrown) {
    LoggingEvent event = new LoggingEvent();
    event.setLoggerName(logger);
    event.setLevel(Level.ERROR);
    event.setTimeStamp(millis);
    event.setThrowableProxy(new ThrowableProxy(thrown));
    return IntStream.range(0, 100).filter(_ -> filter.decide(event) != FilterReply.DENY).count();
  }
}
