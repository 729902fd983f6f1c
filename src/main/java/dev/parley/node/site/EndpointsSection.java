package dev.parley.node.site;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/// Generates the documentation's endpoint summary from the OpenAPI description, with the core API
/// first.
public final class EndpointsSection implements GeneratedSection {

  private static final List<String> METHODS = List.of("get", "put", "post", "delete");
  private static final String CORE_TITLE = "The core API";
  private static final String CORE_TEXT =
      "These requests and `GET /node` are enough for a plain client. Parley adds all others.";

  @Override
  public String name() {
    return "endpoints";
  }

  @Override
  public String markdown() {
    JsonObject api = new JsonObject(Resources.text("/openapi.json"));
    StringBuilder markdown =
        new StringBuilder(section(api, CORE_TITLE, CORE_TEXT, EndpointsSection::isCore));
    for (Object tag : api.getJsonArray("tags")) {
      JsonObject group = (JsonObject) tag;
      String name = group.getString("name");
      Predicate<JsonObject> added =
          operation -> !isCore(operation) && operation.getJsonArray("tags").contains(name);
      markdown.append(section(api, name, group.getString("description", ""), added));
    }
    return markdown.toString();
  }

  private static boolean isCore(JsonObject operation) {
    return operation.getBoolean("x-p2p-mes", false);
  }

  private static String section(
      JsonObject api, String title, String text, Predicate<JsonObject> listed) {
    StringBuilder rows = new StringBuilder();
    for (Map.Entry<String, Object> path : api.getJsonObject("paths")) {
      for (String method : METHODS) {
        JsonObject operation = ((JsonObject) path.getValue()).getJsonObject(method);
        if (operation != null && listed.test(operation)) {
          rows.append(row(method, path.getKey(), operation));
        }
      }
    }
    return String.format(
        Locale.ROOT, "## %s\n\n%s\n\n| request | does | |\n|---|---|---|\n%s\n", title, text, rows);
  }

  private static String row(String method, String path, JsonObject operation) {
    JsonArray security = operation.getJsonArray("security");
    return String.format(
        Locale.ROOT,
        "| `%s %s` | %s | %s |\n",
        method.toUpperCase(Locale.ROOT),
        path,
        operation.getString("summary"),
        security != null && security.isEmpty() ? "" : "signed");
  }
}
