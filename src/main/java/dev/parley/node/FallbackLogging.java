package dev.parley.node;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;

/**
 * Logs warnings to standard error in programs that have no configuration for Logback. Its own
 * fallback prints every detail of Netty.
 */
@ConfiguratorRank(ConfiguratorRank.FALLBACK + 1)
public final class FallbackLogging extends ContextAwareBase implements Configurator {

  @Override
  public ExecutionStatus configure(LoggerContext context) {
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
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }
}
