package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Rules for openapi.json that generated clients depend on. Without them, common generators make
/// clients that refuse valid responses, define a type twice, or require optional fields.
class GeneratorRulesTest {

  /// The Python generator omits an answer of such a type, and throws when it comes.
  private static final Set<String> REFINEMENTS = Set.of("allOf", "oneOf", "const", "if", "not");

  private final ApiDescription api = new ApiDescription();

  @Test
  void answers_have_plain_types() {
    List<String> refined = new ArrayList<>();
    Map<String, JsonObject> schemas = api.schemasOfAnswers();
    schemas.forEach((place, schema) ->
        ApiDescription.walk(
            place,
            schema,
            (inner, object) ->
                object.fieldNames().stream()
                    .filter(REFINEMENTS::contains)
                    .forEach(keyword -> refined.add(inner + " has " + keyword))));
    assertThat(schemas).hasSizeGreaterThan(20);
    assertThat(refined).isEmpty();
  }

  /// The Go generator makes one type of each name, and stops at the second.
  @Test
  void no_two_components_share_a_name() {
    List<String> names = new ArrayList<>();
    for (Map.Entry<String, Object> kind : api.components()) {
      if (!Set.of("securitySchemes", "examples").contains(kind.getKey())) {
        names.addAll(((JsonObject) kind.getValue()).fieldNames());
      }
    }
    assertThat(names).hasSizeGreaterThan(50).doesNotHaveDuplicates();
  }

  /// The TypeScript generator demands a field that has a default. Descriptions say it instead.
  @Test
  void nothing_has_a_default() {
    List<String> defaults = new ArrayList<>();
    api.walk((place, object) -> {
      if (object.containsKey("default") && !place.endsWith("/responses")) {
        defaults.add(place);
      }
    });
    assertThat(defaults).isEmpty();
  }
}
