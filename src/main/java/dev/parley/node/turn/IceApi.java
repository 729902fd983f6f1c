package dev.parley.node.turn;

import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.net.HostAndPort;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Endpoints that return the STUN and TURN servers for calls, as a WebRTC `RTCIceServer`.
public final class IceApi {

  private static final int HTTPS_PORT = 443;

  private final TurnOptions options;
  private final @Nullable URI publicUrl;
  private final Supplier<@Nullable InetSocketAddress> tlsListener;
  private final InstantSource clock;

  /// @param tlsListener supplies the bind address of the HTTPS port, or null if there is none
  public IceApi(
      TurnOptions options,
      @Nullable URI publicUrl,
      Supplier<@Nullable InetSocketAddress> tlsListener,
      InstantSource clock) {
    this.options = options;
    this.publicUrl = publicUrl;
    this.tlsListener = tlsListener;
    this.clock = clock;
  }

  /// Adds the endpoints. `admitsOperator` responds to the calls that it rejects.
  public void addTo(Handlers handlers, Predicate<AuthenticatedCall> admitsOperator) {
    handlers.onRequest(
        Endpoint.ICE,
        call -> {
          answer(call, call.user().view(), backend -> publicUrls(call, backend));
        });
    handlers.onRequest(
        Endpoint.OPERATOR_ICE,
        call -> {
          if (admitsOperator.test(call)) {
            // Each test gets its own quota, because the allocations of earlier tests linger.
            answer(
                call,
                Long.toString(clock.millis()).getBytes(StandardCharsets.UTF_8),
                this::localUrls);
          }
        });
  }

  private void answer(
      AuthenticatedCall call, byte[] subject, Function<InetSocketAddress, List<TurnUrl>> derive) {
    call.validateQuery();
    JsonWriter json = new JsonWriter(512).object().name("urls").array();
    if (options.urls().isEmpty() && options.backend() != null) {
      derive.apply(options.backend()).forEach(url -> json.string(url.toString()));
    } else {
      options.urls().forEach(json::string);
    }
    json.endArray();
    if (options.secret() != null) {
      TurnCredentials issued = TurnCredentials.issue(options.secret(), subject, clock.instant());
      json.field("username", issued.username()).field("credential", issued.password());
    }
    call.answer(200, json.end());
  }

  private List<TurnUrl> publicUrls(AuthenticatedCall call, InetSocketAddress backend) {
    String host = publicHost(call).replaceAll("[\\[\\]]", "");
    TurnUrl stun = new TurnUrl("stun", host, backend.getPort(), false);
    TurnUrl udp = new TurnUrl("turn", host, backend.getPort(), false);
    InetSocketAddress tls = tlsListener.get();
    return tls == null
        ? List.of(stun, udp)
        : List.of(stun, udp, new TurnUrl("turn", host, publicPort(tls), true));
  }

  private String publicHost(AuthenticatedCall call) {
    if (publicUrl != null) {
      return publicUrl.getHost();
    }
    HostAndPort authority = call.request().authority();
    return authority == null ? call.request().localAddress().hostAddress() : authority.host();
  }

  /// Returns the HTTPS port that clients see, which a router may map to the listener's.
  private int publicPort(InetSocketAddress tls) {
    if (publicUrl == null || !publicUrl.getScheme().equals("https")) {
      return tls.getPort();
    }
    return publicUrl.getPort() < 0 ? HTTPS_PORT : publicUrl.getPort();
  }

  /// Returns URLs for the node's own machine, which may not reach its public address from behind a
  /// NAT.
  private List<TurnUrl> localUrls(InetSocketAddress backend) {
    TurnUrl udp = new TurnUrl("turn", backend.getHostString(), backend.getPort(), false);
    InetSocketAddress tls = tlsListener.get();
    if (tls == null) {
      return List.of(udp);
    }
    boolean isWildcard = Set.of("0.0.0.0", "::").contains(tls.getHostString());
    return List.of(
        udp,
        new TurnUrl("turn", isWildcard ? "127.0.0.1" : tls.getHostString(), tls.getPort(), true));
  }
}
