package dev.parley.node.startup;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;

/// Logs warnings to standard error in programs that use the Logback of the fat jar and don't
/// configure it. Logback's own fallback would print every detail of Netty. Only the fat jar
/// registers this class as a service; the library does not.
@ConfiguratorRank(ConfiguratorRank.FALLBACK + 1)
public final class FallbackLogging extends ContextAwareBase implements Configurator {

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    // Logback runs services before it looks for the program's configuration file.
    DefaultJoranConfigurator file = new DefaultJoranConfigurator();
    file.setContext(context);
    if (file.configure(context) != ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
      warningsOnly(context);
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static void warningsOnly(LoggerContext context) {
    BasicConfigurator basic = new BasicConfigurator();
    basic.setContext(context);
    basic.configure(context);
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    ConsoleAppender<ILoggingEvent> console =
        (ConsoleAppender<ILoggingEvent>) root.getAppender("console");
    console.stop();
    console.setTarget("System.err");
    console.start();
  }
}
