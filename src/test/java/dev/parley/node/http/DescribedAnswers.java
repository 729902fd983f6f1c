package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.request.Endpoint;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.OutputUnit;
import java.net.http.HttpResponse;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/// Checks every response in a test against openapi.json.
final class DescribedAnswers {

  private static final ApiDescription API = new ApiDescription();
  private static final Map<Endpoint, JsonObject> RESPONSES = responses();

  private DescribedAnswers() {}

  private static Map<Endpoint, JsonObject> responses() {
    Map<Endpoint, JsonObject> responses = new EnumMap<>(Endpoint.class);
    API.operations()
        .forEach(operation ->
            responses.put(
                operation.endpoint(),
                (JsonObject) API.whole(operation.json().getJsonObject("responses"))));
    return responses;
  }

  /// Fails unless the answer has the form that is described; passes over undescribed paths.
  static void check(HttpResponse<String> answer) {
    JsonObject described = described(answer);
    String type = answer.headers().firstValue("content-type").orElse("");
    boolean packed = answer.headers().firstValue("content-encoding").isPresent();
    boolean isJson = type.matches(".*[/+]json.*");
    if (described == null || packed || !isJson || answer.body().isEmpty()) {
      return;
    }
    JsonObject content = described.getJsonObject("content", new JsonObject()).getJsonObject(type);
    assertThat(content).as("%s of %s", type, answer).isNotNull();
    OutputUnit result =
        API.validate(content.getJsonObject("schema"), Json.decodeValue(answer.body()));
    assertThat(result.getValid())
        .as("%s: %s: %s", answer, answer.body(), result.getErrors())
        .isTrue();
    if (described.containsKey("x-codes")) {
      assertThat(described.getJsonArray("x-codes"))
          .as("codes of %s", answer)
          .contains(new JsonObject(answer.body()).getString("code"));
    }
  }

  /// The endpoint whose template fits a path; null if there is none.
  private static Endpoint endpoint(String method, String path) {
    return Stream.of(Endpoint.values())
        .filter(one -> one.method().name().equals(method.equals("HEAD") ? "GET" : method))
        .filter(one -> path.matches(one.template().replaceAll("\\{\\w+}", "[^/]+")))
        .findFirst()
        .orElse(null);
  }

  private static JsonObject described(HttpResponse<String> answer) {
    Endpoint endpoint = endpoint(answer.request().method(), answer.request().uri().getRawPath());
    JsonObject responses = endpoint == null ? null : RESPONSES.get(endpoint);
    if (responses == null) {
      return null;
    }
    JsonObject response = responses.getJsonObject(Integer.toString(answer.statusCode()));
    if (response == null && answer.statusCode() == 404) {
      return null; // One of two listeners does not have the path.
    }
    JsonObject chosen = response == null ? responses.getJsonObject("default") : response;
    assertThat(chosen).as("status of %s", answer).isNotNull();
    return chosen.containsKey("allOf") ? chosen.getJsonArray("allOf").getJsonObject(0) : chosen;
  }
}
