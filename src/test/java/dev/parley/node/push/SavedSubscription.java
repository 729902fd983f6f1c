package dev.parley.node.push;

import dev.parley.node.pool.PoolOptions;
import dev.parley.protocol.Address;
import java.io.IOException;

/// Leaves a push subscription on the disk, as an earlier run of a node would.
public final class SavedSubscription {

  private SavedSubscription() {}

  public static void write(PushOptions options, Address user) throws IOException {
    Subscriptions subscriptions = WebPush.load(options, PoolOptions.NONE).subscriptions();
    String endpoint = "https://fcm.googleapis.com/x";
    subscriptions.add(user, endpoint, "ip", ClientNetwork.of("ip"), System.currentTimeMillis());
    new PushFiles(options.directory()).write(subscriptions.entries(user));
  }
}
