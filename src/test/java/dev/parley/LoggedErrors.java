package dev.parley;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/// Routes each ERROR in the log to the test that caused it. Tests run in parallel in one JVM, so
/// the receiver is thread-local, and the threads of a node inherit it from the test that started
/// them.
public final class LoggedErrors {

  private static final Pattern ERROR_LINE = Pattern.compile("^\\S+ ERROR |\"level\":\"ERROR\"");

  /// These libraries log an ERROR when the other side of a connection misbehaves or disappears.
  private static final Pattern TRANSPORT_LOGGER =
      Pattern.compile(
          "(io\\.vertx\\.core\\.(net|http)|io\\.netty|org\\.infinispan|org\\.jgroups)\\..*");

  private static final ThreadLocal<Consumer<String>> RECEIVER = new InheritableThreadLocal<>();

  static {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    ErrorAppender appender = new ErrorAppender();
    appender.attachTo(context);
    context.addListener(appender);
  }

  private LoggedErrors() {}

  /// Sets the receiver for the current thread, and for all threads that it starts from now on.
  public static void sendTo(Consumer<String> receiver) {
    RECEIVER.set(receiver);
  }

  /// Reports the errors in the log of another process.
  public static void scan(String log) {
    log.lines().filter(ERROR_LINE.asPredicate()).forEach(LoggedErrors::report);
  }

  private static void report(String error) {
    Consumer<String> receiver = RECEIVER.get();
    if (receiver != null) {
      receiver.accept(error);
    }
  }

  /// Attaches itself again when a command under test resets the logging configuration.
  private static final class ErrorAppender extends AppenderBase<ILoggingEvent>
      implements LoggerContextListener {

    void attachTo(LoggerContext loggers) {
      setContext(loggers);
      start();
      loggers.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getLevel() == Level.ERROR
          && !TRANSPORT_LOGGER.matcher(event.getLoggerName()).matches()) {
        String stackTrace = ThrowableProxyUtil.asString(event.getThrowableProxy());
        report((event.getFormattedMessage() + "\n" + stackTrace).strip());
      }
    }

    @Override
    public boolean isResetResistant() {
      return true;
    }

    @Override
    public void onReset(LoggerContext loggers) {
      attachTo(loggers);
    }

    @Override
    public void onStart(LoggerContext loggers) {}

    @Override
    public void onStop(LoggerContext loggers) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}
  }
}
