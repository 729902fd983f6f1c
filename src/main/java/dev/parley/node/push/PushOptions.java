package dev.parley.node.push;

import dev.parley.base.Backoff;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Options of Web Push. Immutable; start from [#DEFAULT].
///
/// @param directory where the VAPID key and the subscriptions are kept; null for no Web Push
/// @param hosts push services that are allowed besides those of the known browsers
/// @param contact a mailto: or https: URL of the operator for push services; see [#subject]
/// @param delay how long a user with an event stream has to read a message before it is pushed, 10
///   s
/// @param retry the backoff after a temporary failure of a push service
/// @param network how push services are reached
public record PushOptions(
    @Nullable Path directory,
    List<String> hosts,
    String contact,
    Duration delay,
    Backoff retry,
    PushNetwork network) {

  public static final PushOptions DEFAULT =
      new PushOptions(
          null,
          List.of(),
          "",
          Duration.ofSeconds(10),
          new Backoff(2_000, 300_000),
          PushNetwork.PUBLIC);

  /// A valid subject that names nobody: example.org is reserved.
  private static final String NO_CONTACT = "mailto:nobody@example.org";

  /// Matches the DNS names that Apple accepts: no IP address, and no name of a private network.
  private static final Pattern PUBLIC_NAME =
      Pattern.compile(
          "(?i).+\\.(?!(?:localhost|local|invalid|test|internal|lan|home|arpa)$)[a-z][a-z0-9-]+");

  public PushOptions {
    hosts = List.copyOf(hosts);
  }

  /// Returns the subject of VAPID tokens. Apple refuses every push without a valid one.
  public String subject() {
    return contact.isEmpty() ? NO_CONTACT : contact;
  }

  /// Makes the node's public URL the contact, unless there is one or Apple would refuse it.
  public PushOptions withDefaultContact(@Nullable URI url) {
    String host = url == null ? null : url.getHost();
    return contact.isEmpty() && host != null && PUBLIC_NAME.matcher(host).matches()
        ? withServices(hosts, "https://" + host)
        : this;
  }

  public PushOptions withDirectory(Path directory) {
    return new PushOptions(directory, hosts, contact, delay, retry, network);
  }

  public PushOptions withServices(List<String> hosts, String contact) {
    return new PushOptions(directory, hosts, contact, delay, retry, network);
  }
}
