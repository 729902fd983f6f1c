package dev.parley.cli.node;

import dev.parley.node.turn.TurnOptions;
import dev.parley.node.turn.TurnUrl;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tests from the node's machine that the TURN relay works, and that nobody can abuse it. Blocks.
final class RelayCheck {

  static final String HELP = "/docs/run/calls";

  /// An address of the loopback network, and one of each private network. The Debian package blocks
  /// 127.0.0.1 in its firewall, where this check would see no refusal.
  private static final List<String> PRIVATE_PEERS =
      List.of("127.0.0.53", "10.0.0.1", "172.16.0.1", "192.168.0.1");

  private static final int LAST_PACKET_MS = 500;

  private final List<String> credentials;
  private final List<CheckResult> results = new ArrayList<>();

  private RelayCheck(JsonObject server) {
    credentials =
        List.of("-u", server.getString("username", ""), "-w", server.getString("credential", ""));
  }

  /// Tests the server in a response of `GET /operator/ice`.
  static List<CheckResult> of(JsonObject server) {
    List<TurnUrl> urls =
        server.getJsonArray("urls", new JsonArray()).stream()
            .limit(TurnOptions.MAX_URLS)
            .map(url -> TurnUrl.parse(String.valueOf(url)))
            .filter(Objects::nonNull)
            .filter(TurnUrl::isRelay)
            .toList();
    if (urls.isEmpty()) {
      return List.of(
          CheckResult.note(
              "This node offers no relay, so calls need a direct route between browsers.",
              "To relay the other calls, set up coturn."));
    }
    try {
      return new RelayCheck(server).check(urls);
    } catch (IOException e) {
      return List.of(
          CheckResult.note(
              "The relay was not checked: " + e.getMessage(),
              "The check needs " + TurnProbe.PROGRAM + ", which comes with coturn."));
    }
  }

  private List<CheckResult> check(List<TurnUrl> urls) throws IOException {
    Map<TurnUrl, CompletableFuture<TurnProbe>> routes = new LinkedHashMap<>();
    for (TurnUrl url : urls) {
      routes.put(url, probe(url, TurnProbe.RECEIVED, "-y"));
    }
    routes.forEach((url, probe) -> results.add(route(url, probe.join())));
    // TCP is preferred, because its allocations end with the connection.
    var working =
        routes.entrySet().stream()
            .filter(route -> route.getValue().join().has(TurnProbe.ALLOCATED))
            .max(Comparator.comparing(route -> route.getKey().isTcp()))
            .orElse(null);
    if (working != null) {
      TurnUrl url = working.getKey();
      String relayAddress = working.getValue().join().relayAddress();
      results.add(strangers(url));
      results.add(peers(url, relayAddress));
      results.add(tcpRelaying(url));
      results.add(otherPorts(url, relayAddress));
    }
    return results;
  }

  private static CheckResult route(TurnUrl url, TurnProbe probe) {
    if (probe.has(TurnProbe.RECEIVED)) {
      return CheckResult.ok("The relay works at " + url + ".");
    } else if (probe.has(TurnProbe.ALLOCATED)) {
      return CheckResult.warning(
          "The relay at " + url + " passes no packets between its clients.",
          "Allow coturn's relay-ip in allowed-peer-ip, and its relay ports in the firewall.");
    } else if (probe.has(TurnProbe.UNAUTHORIZED)) {
      return CheckResult.warning(
          "The relay at " + url + " rejects this node's credentials.",
          "Give the node and coturn the same secret and the right time, and restart both.");
    }
    return CheckResult.warning(
        "The relay at " + url + " does not work.",
        "Check that coturn runs, that turn.backend or turn.urls names it, and that its total-quota is not used up.");
  }

  private static CheckResult strangers(TurnUrl url) throws IOException {
    TurnProbe probe = TurnProbe.start(url, TurnProbe.ALLOCATED, List.of("-y")).join();
    if (probe.has(TurnProbe.ALLOCATED)) {
      return CheckResult.warning(
          "Anybody can use the relay without credentials.",
          "Set use-auth-secret in coturn's configuration, remove no-auth, and restart coturn.");
    }
    return passedIf(probe.has(TurnProbe.UNAUTHORIZED), "refuses strangers");
  }

  private CheckResult peers(TurnUrl url, String relayAddress) throws IOException {
    boolean areAllRefused = true;
    for (String peer : PRIVATE_PEERS) {
      if (peer.equals(relayAddress)) {
        continue;
      }
      TurnProbe probe = probe(url, TurnProbe.PEER_ACCEPTED, "-e", peer).join();
      if (probe.has(TurnProbe.PEER_ACCEPTED)) {
        return CheckResult.warning(
            "The relay forwards to private addresses, such as " + peer + ".",
            "Deny all addresses with denied-peer-ip in coturn's configuration, and allow only its relay-ip.");
      }
      areAllRefused &= probe.has(TurnProbe.REFUSED);
    }
    return passedIf(areAllRefused, "refuses to forward to private addresses");
  }

  private CheckResult tcpRelaying(TurnUrl url) throws IOException {
    TurnProbe probe = probe(url, TurnProbe.ALLOCATED, "-T").join();
    if (probe.has(TurnProbe.ALLOCATED)) {
      return CheckResult.warning(
          "The relay opens TCP connections for its clients.",
          "Set no-tcp-relay in coturn's configuration, and restart coturn.");
    }
    return passedIf(probe.has(TurnProbe.REFUSED), "refuses to open TCP connections");
  }

  /// Sends packets through the relay to a port of this process, since coturn cannot filter by port.
  private CheckResult otherPorts(TurnUrl url, String relayAddress) throws IOException {
    try (DatagramSocket service = new DatagramSocket()) {
      TurnProbe probe =
          probe(
                  url,
                  TurnProbe.SENT,
                  "-e",
                  relayAddress,
                  "-r",
                  String.valueOf(service.getLocalPort()))
              .join();
      service.setSoTimeout(LAST_PACKET_MS);
      try {
        service.receive(new DatagramPacket(new byte[1], 1));
      } catch (SocketTimeoutException nothingArrived) {
        return passedIf(
            probe.has(TurnProbe.SENT) || probe.has(TurnProbe.REFUSED),
            "cannot reach a test port on this machine");
      }
      return CheckResult.warning(
          "Members can reach this machine's other UDP ports through the relay.",
          "Give coturn a network namespace of its own, or drop the packets from its relay ports to all other ports.");
    }
  }

  /// Reports a refusal only if the probe has seen it: a probe that breaks off proves nothing.
  private static CheckResult passedIf(boolean isProven, String claim) {
    return isProven
        ? CheckResult.ok("The relay " + claim + ".")
        : CheckResult.note(
            "It could not be checked that the relay " + claim + ".",
            "Run this command again, or review coturn's configuration.");
  }

  private CompletableFuture<TurnProbe> probe(TurnUrl url, Pattern goal, String... options)
      throws IOException {
    return TurnProbe.start(
        url, goal, Stream.concat(credentials.stream(), Stream.of(options)).toList());
  }
}
