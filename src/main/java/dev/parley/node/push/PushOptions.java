package dev.parley.node.push;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of Web Push. Immutable; start from {@link #DEFAULT}.
 *
 * @param directory where the VAPID key and the subscriptions are kept; null for no Web Push
 * @param hosts push services that are allowed besides those of the known browsers
 * @param contact a mailto: or https: URL of the operator for push services, empty for none
 * @param delay how long a user with an event stream has to read a message before it is pushed, 10 s
 * @param network how push services are reached
 */
public record PushOptions(
    @Nullable Path directory,
    List<String> hosts,
    String contact,
    Duration delay,
    PushNetwork network) {

  public static final PushOptions DEFAULT =
      new PushOptions(null, List.of(), "", Duration.ofSeconds(10), PushNetwork.PUBLIC);

  public PushOptions {
    hosts = List.copyOf(hosts);
  }

  public PushOptions withDirectory(Path directory) {
    return new PushOptions(directory, hosts, contact, delay, network);
  }

  public PushOptions withServices(List<String> hosts, String contact) {
    return new PushOptions(directory, hosts, contact, delay, network);
  }
}
