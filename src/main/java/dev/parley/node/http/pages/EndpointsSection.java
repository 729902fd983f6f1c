package dev.parley.node.http.pages;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** All endpoints of the HTTP API in a few words each, from its OpenAPI description. */
public final class EndpointsSection implements GeneratedSection {

  private static final List<String> METHODS = List.of("get", "put", "post", "delete");

  @Override
  public String name() {
    return "endpoints";
  }

  @Override
  public String markdown() {
    JsonObject api = new JsonObject(Resources.text("/openapi.json"));
    StringBuilder markdown = new StringBuilder();
    for (Object tag : api.getJsonArray("tags")) {
      JsonObject group = (JsonObject) tag;
      markdown
          .append("## %s\n\n".formatted(group.getString("name")))
          .append(group.getString("description", ""))
          .append("\n\n| request | does | |\n|---|---|---|\n");
      for (Map.Entry<String, Object> path : api.getJsonObject("paths")) {
        add(group.getString("name"), path.getKey(), (JsonObject) path.getValue(), markdown);
      }
      markdown.append('\n');
    }
    return markdown.toString();
  }

  private static void add(String tag, String path, JsonObject methods, StringBuilder markdown) {
    for (String method : METHODS) {
      JsonObject operation = methods.getJsonObject(method);
      if (operation != null && operation.getJsonArray("tags").contains(tag)) {
        JsonArray security = operation.getJsonArray("security");
        markdown.append(
            "| `%s %s` | %s | %s |\n"
                .formatted(
                    method.toUpperCase(Locale.ROOT),
                    path,
                    operation.getString("summary"),
                    security != null && security.isEmpty() ? "" : "signed"));
      }
    }
  }
}
