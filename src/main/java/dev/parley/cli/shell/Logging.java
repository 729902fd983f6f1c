package dev.parley.cli.shell;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import dev.parley.node.http.operator.LogControl;
import java.util.Locale;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Configures the log, which goes to stderr, since stdout is for output that scripts read.
public final class Logging {

  private static final String TEXT = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n";

  /// The log pattern for developers, which includes the class name.
  private static final String DETAILED = TEXT.replace("%msg", "%logger{0} %msg");

  private static final String CONSOLE = "console";

  private Logging() {}

  /// Configures logging programmatically. A file on the class path would also affect programs that
  /// embed a node, and would slow down startup.
  public static void configure(String level, boolean json) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
    appender.setContext(context);
    appender.setName(CONSOLE);
    appender.setTarget("System.err");
    appender.setEncoder(encoder(context, json, Level.toLevel(level)));
    appender.addFilter(new NetworkNoise());
    appender.start();
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.toLevel(level));
    root.addAppender(appender);
    silenceLibraries(context, root.getLevel());
  }

  /// Silences the libraries' reports of broken connections, except at debug level. Each of them
  /// reports a lost member of the cluster again, which the node logs once.
  public static void silenceClusterConnections() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    if (!context.getLogger(Logger.ROOT_LOGGER_NAME).isDebugEnabled()) {
      context.getLogger("io.vertx.core.eventbus.impl.clustered").setLevel(Level.ERROR);
      context.getLogger("io.vertx.core.net.impl.ConnectionBase").setLevel(Level.OFF);
    }
  }

  /// Changes how much the node itself logs; libraries keep their level.
  public static LogControl control() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    ch.qos.logback.classic.Logger own = context.getLogger("dev.parley");
    return new LogControl() {
      @Override
      public String level() {
        return own.getEffectiveLevel().toString().toLowerCase(Locale.ROOT);
      }

      @Override
      public void level(String level) {
        own.setLevel(Level.toLevel(level));
      }
    };
  }

  /// Calls `watcher` for each [Error] before it is logged. Libraries catch and log errors such as
  /// out of memory, after which the node can't run reliably.
  public static void watchErrors(Consumer<Error> watcher) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    AppenderBase<ILoggingEvent> watching =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            // Only the error level is watched, since libraries log missing optional classes at
            // lower levels.
            if (event.getLevel() == Level.ERROR
                && event.getThrowableProxy() instanceof ThrowableProxy logged
                && logged.getThrowable() instanceof Error error) {
              watcher.accept(error);
            }
          }
        };
    watching.setContext(context);
    watching.start();
    Appender<ILoggingEvent> console = root.getAppender(CONSOLE);
    root.detachAppender(console);
    root.addAppender(watching);
    root.addAppender(console);
  }

  /// Raises the log level of noisy libraries.
  private static void silenceLibraries(LoggerContext context, Level level) {
    if (level.isGreaterOrEqual(Level.INFO)) {
      // Silences Infinispan, which warns of data loss whenever a cluster member dies, but stores
      // only event bus routes.
      context.getLogger("org.infinispan").setLevel(Level.ERROR);
      context.getLogger("org.infinispan.CLUSTER").setLevel(Level.OFF);
      context.getLogger("org.jboss").setLevel(Level.WARN);
      context.getLogger("org.jgroups").setLevel(Level.WARN);
      // Turns off Vert.x's blocked-thread warnings, which BlockedThreads replaces.
      context.getLogger("io.vertx.core.internal.threadchecker").setLevel(Level.OFF);
      context.getLogger("io.vertx.core.impl.BlockedThreadChecker").setLevel(Level.OFF);
    }
  }

  private static Encoder<ILoggingEvent> encoder(LoggerContext context, boolean json, Level level) {
    if (json) {
      JsonEncoder encoder = new JsonEncoder();
      encoder.setContext(context);
      encoder.start();
      return encoder;
    }
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern(level.isGreaterOrEqual(Level.INFO) ? TEXT : DETAILED);
    encoder.start();
    return encoder;
  }
}
