package dev.parley.node.push;

import dev.parley.base.MalformedException;
import dev.parley.node.pool.PoolOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state shared by the API and {@link PushVerticle}.
 *
 * @param key null if this node sends no notifications
 */
public record WebPush(
    PushOptions options,
    @Nullable VapidKey key,
    Subscriptions subscriptions,
    PushFailures failures,
    TestPushes tests) {

  private static final Logger LOG = LoggerFactory.getLogger(WebPush.class);

  /**
   * Reads key and subscriptions. Blocks on disk I/O. If that fails, the node runs without Web Push.
   */
  public static WebPush load(PushOptions options, PoolOptions pool) {
    Subscriptions subscriptions = new Subscriptions(new PushServices(options.hosts()));
    VapidKey key = null;
    if (options.directory() != null) {
      Path file = options.directory().resolve("push.key");
      try {
        new PushFiles(options.directory()).readInto(subscriptions);
        key =
            pool.secret() == null
                ? VapidKey.loadOrCreate(file)
                : VapidKey.of(pool.derive("push key"));
      } catch (IOException | MalformedException e) {
        LOG.warn(
            "browsers get no notifications: {} or the file `push` beside it cannot be used; delete"
                + " what is damaged, and restart: {}",
            file,
            e.getMessage());
      }
    }
    return new WebPush(options, key, subscriptions, new PushFailures(), new TestPushes());
  }

  public boolean isOn() {
    return key != null;
  }
}
