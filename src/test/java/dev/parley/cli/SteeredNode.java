package dev.parley.cli;

import dev.parley.Copy;
import dev.parley.LoggedErrors;
import dev.parley.cli.shell.Logging;
import dev.parley.crypto.Signatures;
import dev.parley.node.Flood;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ListedGroup;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.config.NodeConfig;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.push.PushNetwork;
import dev.parley.node.store.Writers;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A node that a test steers by lines of text; {@link #answer} has the commands. It ends with its
 * input, so it never outlives its test.
 */
final class SteeredNode {

  private final Vertx vertx;
  private final Parley node;
  private volatile long aheadMs;

  private SteeredNode(Vertx vertx, Map<String, String> settings, long aheadMs) {
    this.vertx = vertx;
    this.aheadMs = aheadMs;
    NodeOptions options =
        withPushService(NodeConfig.load(null, settings, Map.of()).options(), settings);
    node = Parley.create(vertx, options.withClock(this::now)).await();
    node.certified().await();
  }

  /** The settings are in the environment. The argument says how far the clock is ahead, in ms. */
  public static void main(String[] arguments) {
    // Reading the settings may log, and standard output is for the test.
    Logging.configure("info", false);
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    run(System.getenv(), Long.parseLong(arguments[0]), input, System.out);
    Runtime.getRuntime().halt(0);
  }

  /** Starts a node, prints a line of JSON about it, and then answers each command with a line. */
  static void run(
      Map<String, String> settings, long aheadMs, BufferedReader input, PrintStream output) {
    if (settings.containsKey("ERROR_LOG")) {
      LoggedErrors.sendTo(error -> recordError(settings, error));
    }
    Vertx vertx = Vertx.vertx();
    try {
      SteeredNode steered = new SteeredNode(vertx, settings, aheadMs);
      output.println(steered.description());
      input.lines().forEach(line -> output.println(steered.answer(line.split(" "))));
      steered.node.close().await();
    } catch (Exception e) {
      e.printStackTrace();
      output.println("error: " + e);
    } finally {
      vertx.close().await();
    }
  }

  /** Appends an error to the file ERROR_LOG, unless it matches the regex EXPECTED_ERROR. */
  private static void recordError(Map<String, String> settings, String error) {
    String expected = settings.get("EXPECTED_ERROR");
    if (expected != null && Pattern.compile(expected).matcher(error).find()) {
      return;
    }
    Path file = Path.of(settings.get("ERROR_LOG"));
    try {
      Files.writeString(file, error + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Instant now() {
    return Instant.now().plusMillis(aheadMs);
  }

  private JsonObject description() {
    return new JsonObject()
        .put("plainUrl", "http://127.0.0.1:" + node.httpPort())
        .put("peerAddress", node.peerAddresses().stream().findFirst().orElse(""))
        .put("firstLink", node.firstLink() == null ? "" : node.firstLink().url())
        .put("operatorCode", node.operatorCode());
  }

  private String answer(String[] words) {
    switch (words[0]) {
      case "clock" -> aheadMs = Long.parseLong(words[1]);
      // Nothing expires after a jump of the clock until peers confirm the time.
      case "confirm" ->
          vertx
              .eventBus()
              .publish(Addresses.of(node.peerId()).clocks(), new PeerClocks(1, List.of(0L)));
      case "expire" -> Writers.expireNow(vertx).await();
      case "flood" ->
          Flood.store(vertx, node, Address.parse(words[1]), Long.parseLong(words[2])).await();
      case "block" -> tellPeers(new PeerCommand.Block(words[1]));
      case "unblock" -> tellPeers(new PeerCommand.Unblock(words[1]));
      case "dial" -> dial(words[1]);
      case "upkeep" -> {
        Query.MaintenanceOf query =
            new Query.MaintenanceOf(Signatures.addressOf(node.peerId()), null);
        var answer =
            vertx
                .eventBus()
                .<ListedGroup.Maintenance>request(Addresses.of(node.peerId()).reader(), query);
        return Integer.toString(answer.await().body().tasks().size());
      }
      case "digest" -> {
        return digest();
      }
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "done";
  }

  /** Dials a peer at once. A bootstrap peer that is new has no backoff. */
  private void dial(String address) {
    String peer = address.substring(address.lastIndexOf('/') + 1);
    tellPeers(new PeerCommand.RemoveBootstrap(peer));
    tellPeers(new PeerCommand.AddBootstrap(address));
  }

  private void tellPeers(PeerCommand command) {
    vertx.eventBus().request(Addresses.of(node.peerId()).peers(), command).await();
  }

  /** The roots of the Merkle trees of all domains. */
  private String digest() {
    var answer =
        vertx
            .eventBus()
            .<SyncResponse.Roots>request(
                Addresses.of(node.peerId()).reader(), new SyncQuery.Roots());
    return answer.await().body().roots().stream().map(Bytes::toHex).toList().toString();
  }

  /** No setting lets a node reach a push service on its own machine, or at another port. */
  private static NodeOptions withPushService(NodeOptions options, Map<String, String> settings) {
    String port = settings.get("PUSH_SERVICE_PORT");
    if (port == null) {
      return options;
    }
    String certificate = settings.get("PUSH_SERVICE_CERTIFICATE");
    PushNetwork local =
        new PushNetwork(
            host -> new InetAddress[] {InetAddress.getLoopbackAddress()},
            address -> true,
            Integer.parseInt(port),
            certificate == null ? null : new PemTrustOptions().addCertPath(certificate));
    return options.withPush(Copy.with(options.push(), "network", local));
  }
}
