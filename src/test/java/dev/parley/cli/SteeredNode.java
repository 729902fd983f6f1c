package dev.parley.cli;

import dev.parley.bus.PeerClocks;
import dev.parley.http.push.PushNetwork;
import dev.parley.node.NodeConfig;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.shell.Logging;
import dev.parley.store.Writers;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The process of a node that a test steers, with its settings in the environment. The argument says
 * by how many milliseconds its clock is ahead. A line of input is a new such number, or "confirm"
 * to make the node trust its clock, or "expire" to start the hourly expiry now. It ends with its
 * input, so it never outlives its test.
 */
final class SteeredNode {

  private SteeredNode() {}

  public static void main(String[] arguments) throws IOException {
    // Reading the settings may log, and standard output is for the test.
    Logging.configure("info", false);
    AtomicLong aheadMs = new AtomicLong(Long.parseLong(arguments[0]));
    InstantSource clock = () -> InstantSource.system().instant().plusMillis(aheadMs.get());
    NodeConfig settings = NodeConfig.load(null, System.getenv(), Map.of());
    try {
      Vertx vertx = Vertx.vertx();
      Parley node =
          Parley.create(vertx, withPushService(settings.options()).withClock(clock)).await();
      node.certified().await();
      System.out.println("ready " + (node.firstLink() == null ? "" : node.firstLink().url()));
      BufferedReader input =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line; (line = input.readLine()) != null; ) {
        if (line.equals("confirm")) {
          // Nothing expires after a jump of the clock until peers have the same time.
          vertx.eventBus().publish(node.addresses().clocks(), new PeerClocks(1, List.of(0L)));
        } else if (line.equals("expire")) {
          Writers.expireNow(vertx);
        } else {
          aheadMs.set(Long.parseLong(line));
        }
        System.out.println("moved");
      }
      node.close().await();
    } catch (Exception e) {
      e.printStackTrace();
    }
    Runtime.getRuntime().halt(0);
  }

  /** No setting lets a node reach a push service on its own machine, or at another port. */
  private static ParleyOptions withPushService(ParleyOptions options) {
    String port = System.getenv("PUSH_SERVICE_PORT");
    if (port == null) {
      return options;
    }
    PushNetwork local =
        new PushNetwork(InetAddress::getAllByName, address -> true, Integer.parseInt(port), null);
    return options.withHttp(options.http().withPush(options.http().push().withNetwork(local)));
  }
}
