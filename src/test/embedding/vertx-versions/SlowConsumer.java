import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.MessageWithCursor;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.IntStream;

/// A verticle with a node, which takes 50 ms for each message. The line "send" on its input sends 400
/// messages, and any other line redeploys it.
public class SlowConsumer extends VerticleBase {

  private final Path data;
  private final Path cursor;
  private Parley node;

  SlowConsumer(Path data) {
    this.data = data;
    this.cursor = Path.of(data + ".cursor");
  }

  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    while (true) {
      SlowConsumer consumer = new SlowConsumer(Path.of(args[0]));
      String deployment = vertx.deployVerticle(consumer).await();
      IO.println("deployed");
      while (IO.readln().equals("send")) {
        consumer.send();
      }
      vertx.undeploy(deployment).await();
    }
  }

  @Override
  public Future<?> start() {
    JsonObject settings =
        JsonObject.of("data", data.toString(), "http.port", 0, "p2p.listen", JsonArray.of());
    return Parley.create(vertx, ParleyOptions.fromJson(settings))
        .onSuccess(started -> node = started)
        .compose(started ->
            vertx.executeBlocking(() -> Files.exists(cursor) ? Files.readString(cursor) : null))
        .onSuccess(after -> {
          ReadStream<MessageWithCursor> stream = node.committed(after);
          stream.handler(item -> {
            stream.pause();
            vertx.executeBlocking(() -> process(item)).onSuccess(stored -> stream.resume());
          });
        });
  }

  private Path process(MessageWithCursor item) throws Exception {
    Thread.sleep(50);
    IO.println("got " + item.message().text());
    Path next = Files.writeString(Files.createTempFile(cursor.toAbsolutePath().getParent(), "", ""), item.cursor());
    return Files.move(next, cursor, StandardCopyOption.ATOMIC_MOVE);
  }

  private void send() {
    URI url = URI.create("http://127.0.0.1:" + node.httpPort());
    Recipient friend = new Recipient.Peer(SigningKey.random().address());
    for (int from = 0; from < 400; from += 20) {
      ParleyClient client = ParleyClient.create(vertx, ClientOptions.of(url, SigningKey.random()));
      Future.all(
              IntStream.range(from, from + 20)
                  .mapToObj(i -> client.send(friend, Draft.text("" + i), WriteConcern.COMMITTED))
                  .toList())
          .eventually(client::close)
          .await();
    }
  }
}
