import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/// Starts a node with only the methods that Vert.x 4 has too.
public class Start {
  public static void main(String[] args) {
    Parley.create(Vertx.vertx(), ParleyOptions.fromJson(new JsonObject()));
  }
}
