package dev.parley.node.http.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.site.Resources;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// The table of endpoints agrees with openapi.json.
class EndpointTest {

  private static final Set<String> METHODS = Set.of("get", "put", "post", "delete");

  @Test
  void the_description_and_the_table_name_the_same_endpoints() {
    Set<String> described = new TreeSet<>();
    JsonObject paths = new JsonObject(Resources.text("/openapi.json")).getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      for (String method : paths.getJsonObject(path).fieldNames()) {
        if (METHODS.contains(method)) {
          described.add(method.toUpperCase(Locale.ROOT) + " " + path);
        }
      }
    }
    Set<String> served = new TreeSet<>();
    for (Endpoint endpoint : Endpoint.values()) {
      served.add(endpoint.method() + " " + endpoint.template());
    }

    assertThat(served).isEqualTo(described);
  }
}
