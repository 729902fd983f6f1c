package dev.parley.http.push;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Options of Web Push. Immutable; start from {@link #DEFAULT}.
 *
 * @param directory where the VAPID key and the subscriptions are kept; null for no Web Push
 * @param hosts push services that are allowed besides those of the known browsers
 * @param contact a mailto: or https: URL of the operator for push services, empty for none
 * @param delay how long to wait before notifying, in case a device shows the message, 5 s
 * @param quiet the minimum time between two notifications, unless the user was online in between, 5
 *     min
 * @param network how push services are reached
 */
public record PushOptions(
    Path directory,
    List<String> hosts,
    String contact,
    Duration delay,
    Duration quiet,
    PushNetwork network) {

  public static final PushOptions DEFAULT =
      new PushOptions(
          null, List.of(), "", Duration.ofSeconds(5), Duration.ofMinutes(5), PushNetwork.PUBLIC);

  public PushOptions {
    hosts = List.copyOf(hosts);
  }

  public PushOptions withDirectory(Path directory) {
    return new PushOptions(directory, hosts, contact, delay, quiet, network);
  }

  public PushOptions withServices(List<String> hosts, String contact) {
    return new PushOptions(directory, hosts, contact, delay, quiet, network);
  }

  public PushOptions withTimes(Duration delay, Duration quiet) {
    return new PushOptions(directory, hosts, contact, delay, quiet, network);
  }

  public PushOptions withNetwork(PushNetwork network) {
    return new PushOptions(directory, hosts, contact, delay, quiet, network);
  }
}
