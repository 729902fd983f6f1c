import dev.parley.client.ClientOptions;
import dev.parley.client.content.Draft;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;

/// Sends a message to one node, and prints it when the other node has committed it.
public class TwoNodes {
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    Parley first = start(vertx, args[0] + "/first", JsonArray.of());
    Parley second = start(vertx, args[0] + "/second", new JsonArray(first.peerAddresses()));
    second.committed().handler(message -> System.out.println("replicated: " + message.text()));

    URI url = URI.create("http://127.0.0.1:" + first.httpPort());
    Recipient friend = new Recipient.Peer(SigningKey.random().address());
    ParleyClient.create(vertx, ClientOptions.of(url, SigningKey.random()))
        .send(friend, Draft.text("hello"), WriteConcern.COMMITTED)
        .await();
  }

  private static Parley start(Vertx vertx, String data, JsonArray peers) {
    JsonObject p2p =
        JsonObject.of("listen", JsonArray.of("/ip4/127.0.0.1/tcp/0"), "bootstrap", peers);
    JsonObject settings = JsonObject.of("data", data, "http", JsonObject.of("port", 0), "p2p", p2p);
    return Parley.create(vertx, ParleyOptions.fromJson(settings)).await();
  }
}
