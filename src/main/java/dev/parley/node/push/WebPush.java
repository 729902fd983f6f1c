package dev.parley.node.push;

import dev.parley.base.MalformedException;
import dev.parley.node.pool.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state shared by the API and [PushVerticle].
public record WebPush(
    PushOptions options, Subscriptions subscriptions, PushFailures failures, TestPushes tests) {

  private static final Logger LOG = LoggerFactory.getLogger(WebPush.class);

  /// Reads key and subscriptions. Blocks on disk I/O. If that fails, the node runs without Web
  /// Push.
  public static WebPush load(PushOptions options, PoolOptions pool) {
    PushServices services = new PushServices(options.hosts());
    if (options.directory() != null) {
      Path file = options.directory().resolve("push.key");
      try {
        VapidKey key =
            pool.secret() == null
                ? VapidKey.loadOrCreate(file)
                : VapidKey.of(pool.derive("push key"));
        Subscriptions subscriptions = new Subscriptions(services, key);
        // A node that has always been in a pool has no key file.
        VapidKey own = Files.exists(file) ? VapidKey.loadOrCreate(file) : key;
        new PushFiles(options.directory()).readInto(subscriptions, own);
        return new WebPush(options, subscriptions, new PushFailures(), new TestPushes());
      } catch (IOException | MalformedException e) {
        LOG.warn(
            "browsers get no notifications: {}, or `push` or `push-keyring` beside it, cannot be"
                + " used; delete what is damaged, and restart: {}",
            file,
            e.getMessage());
      }
    }
    Subscriptions none = new Subscriptions(services, null);
    return new WebPush(options, none, new PushFailures(), new TestPushes());
  }

  public boolean isOn() {
    return subscriptions.hasKey();
  }
}
