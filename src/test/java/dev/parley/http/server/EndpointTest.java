package dev.parley.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.http.pages.Resources;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of endpoints agrees with the routes and with openapi.json. */
class EndpointTest {

  private static final Set<String> METHODS = Set.of("get", "put", "post", "delete");

  private final Routes routes = new Routes(List.of(Endpoint.values()));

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

  @Test
  void every_path_template_matches_its_endpoint() {
    for (Endpoint endpoint : Endpoint.values()) {
      String path = endpoint.template().replaceAll("\\{[^}]*}", "some");
      Routes.Match match = routes.match(path);

      assertThat(match.endpoint(endpoint.method())).isEqualTo(endpoint);
      assertThat(match.parameter()).isEqualTo(parameters(endpoint));
    }
  }

  /** With a slash between them; null without any. */
  private static String parameters(Endpoint endpoint) {
    return Stream.of(endpoint.template().split("/"))
        .filter(segment -> segment.startsWith("{"))
        .map(segment -> "some")
        .reduce((one, other) -> one + "/" + other)
        .orElse(null);
  }

  @Test
  void parameters_are_decoded() {
    assertThat(routes.match("/identity/%61%2Fb").parameter()).isEqualTo("a/b");
    assertThat(routes.match("/identity/a+b").parameter()).isEqualTo("a+b");
  }

  @Test
  void other_paths_do_not_match() {
    for (String path :
        List.of("", "node", "/x", "/docs/", "/docs/a", "/docs/a/b/c", "//", "/dialogs/a", "*")) {
      assertThat(routes.match(path)).as(path).isNull();
    }
  }

  @Test
  void head_is_allowed_where_get_is() {
    Routes.Match match = routes.match("/node");

    assertThat(match.endpoint(HttpMethod.HEAD)).isEqualTo(Endpoint.NODE);
    assertThat(match.allow()).isEqualTo("GET, HEAD, OPTIONS");
    assertThat(routes.match("/identity").allow()).isEqualTo("PUT, OPTIONS");
  }
}
