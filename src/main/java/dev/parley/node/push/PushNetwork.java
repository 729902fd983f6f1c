package dev.parley.node.push;

import io.vertx.core.net.TrustOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// How push services are reached. Tests use their own implementation.
///
/// @param resolver looks a name up; may block
/// @param allowed the addresses to which the node connects
/// @param port of all push services
/// @param trust the trusted certificates, null for Java's defaults
public record PushNetwork(
    Resolver resolver, Predicate<InetAddress> allowed, int port, @Nullable TrustOptions trust) {

  static final int HTTPS = 443;

  /// The production configuration, which connects only to public IP addresses.
  public static final PushNetwork PUBLIC =
      new PushNetwork(InetAddress::getAllByName, PublicAddress::test, HTTPS, null);

  @FunctionalInterface
  public interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  /// The addresses of a host. All of them must be allowed: a real push service never resolves to
  /// the node's own network (SSRF protection). Blocks on the network.
  InetAddress[] find(String host) throws UnknownHostException {
    InetAddress[] found = resolver.resolve(host);
    for (InetAddress address : found) {
      if (!allowed.test(address)) {
        throw new UnknownHostException(host + " leads to an address that is not public");
      }
    }
    return found;
  }
}
