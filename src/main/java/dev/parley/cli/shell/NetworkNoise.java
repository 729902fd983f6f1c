package dev.parley.cli.shell;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import dev.parley.base.TokenBucket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rate-limits library log output, against log flooding. Netty and Vert.x log some client mistakes
/// as errors, such as a bad HTTP/2 preface. Each of their loggers gets a short burst, then one line
/// a minute.
final class NetworkNoise extends Filter<ILoggingEvent> {

  private static final int BURST = 5;
  private static final int SECONDS_PER_LINE = 60;

  private final Map<String, TokenBucket> lines = new HashMap<>();

  @Override
  public FilterReply decide(ILoggingEvent event) {
    if (isFailedBusWrite(event.getThrowableProxy())) {
      return FilterReply.DENY;
    }
    String logger = event.getLoggerName();
    boolean isLimited =
        event.getLevel().isGreaterOrEqual(Level.WARN)
            && (logger.startsWith("io.netty.") || logger.startsWith("io.vertx."));
    if (isLimited && (isRefusedStream(event.getThrowableProxy()) || !tryTake(event))) {
      return FilterReply.DENY;
    }
    return FilterReply.NEUTRAL;
  }

  private synchronized boolean tryTake(ILoggingEvent event) {
    long slowTime = event.getTimeStamp() / SECONDS_PER_LINE;
    return lines
        .computeIfAbsent(event.getLoggerName(), _ -> new TokenBucket(1, BURST, slowTime))
        .tryTake(slowTime);
  }

  /// Recognizes the harmless exception that Vert.x 5.2 throws if an HTTP/2 connection breaks while
  /// it refuses a stream.
  private static boolean isRefusedStream(@Nullable IThrowableProxy thrown) {
    if (thrown == null
        || !thrown.getClassName().equals(NullPointerException.class.getName())
        || thrown.getStackTraceElementProxyArray().length == 0) {
      return false;
    }
    StackTraceElement top = thrown.getStackTraceElementProxyArray()[0].getStackTraceElement();
    return top.getClassName().endsWith(".Http2ConnectionImpl")
        && top.getMethodName().equals("onConnectionError");
  }

  /// Recognizes the harmless exception that Vert.x throws after it has handled a failed write to a
  /// lost member of the cluster: its `SendContext.tryFail` always returns false.
  private static boolean isFailedBusWrite(@Nullable IThrowableProxy thrown) {
    if (thrown == null || !thrown.getClassName().equals(IllegalStateException.class.getName())) {
      return false;
    }
    List<String> classes =
        Stream.of(thrown.getStackTraceElementProxyArray())
            .map(frame -> frame.getStackTraceElement().getClassName())
            .toList();
    return classes.indexOf("io.vertx.core.Promise") == 0
        && classes.stream()
            .anyMatch(name ->
                name.endsWith(".DelegatingChannelPromise") || name.endsWith(".OutboundConnection"));
  }
}
