package dev.parley.cli.shell;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Waits for futures in commands.
public final class Await {

  private Await() {}

  /// Turns off Vert.x's warnings about a blocked event loop, which would disturb a chat.
  private static final long NO_REPORTS_MS = TimeUnit.DAYS.toMillis(365);

  /// A Vert.x with few threads, for a client.
  public static Vertx vertx() {
    if (LoggerFactory.getLogger("io.vertx") instanceof Logger logback) {
      logback.setLevel(Level.ERROR);
    }
    return Vertx.vertx(
        new VertxOptions()
            .setEventLoopPoolSize(1)
            .setWorkerPoolSize(2)
            .setInternalBlockingPoolSize(1)
            .setBlockedThreadCheckInterval(NO_REPORTS_MS)
            .setFileSystemOptions(
                new FileSystemOptions()
                    .setFileCachingEnabled(false)
                    .setClassPathResolvingEnabled(false)));
  }

  public static <T> T await(Future<T> answer) {
    try {
      return answer.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
