package dev.parley.node.http.server;

import static java.util.Locale.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Warning;
import dev.parley.node.http.ApiDescription;
import dev.parley.node.http.ApiDescription.Operation;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The node responds as openapi.json says.
class OpenApiAgreementTest {

  private final ApiDescription api = new ApiDescription();

  @Test
  void describes_exactly_the_existing_endpoints() {
    List<String> endpoints =
        Stream.of(Endpoint.values())
            .map(endpoint -> endpoint.method().name().toLowerCase(ROOT) + " " + endpoint.template())
            .toList();
    assertThat(api.operations().map(Operation::toString))
        .containsExactlyInAnyOrderElementsOf(endpoints);
  }

  @Test
  void describes_exactly_the_existing_query_parameters() {
    assertThat(api.operations())
        .allSatisfy(operation ->
            assertThat(operation.parameters("query"))
                .as(operation.toString())
                .isEqualTo(new TreeSet<>(operation.endpoint().query())));
  }

  @Test
  void says_which_operations_are_signed() {
    assertThat(api.operations())
        .allMatch(operation -> operation.isSigned() == operation.endpoint().isSigned());
  }

  @Test
  void says_which_operations_take_a_body() {
    assertThat(api.operations())
        .allMatch(operation -> operation.acceptsBody() == operation.endpoint().acceptsBody());
  }

  @Test
  void lists_exactly_the_existing_error_codes() {
    Set<String> codes =
        Stream.of(ErrorCode.values())
            .map(ErrorCode::toString)
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(api.codesOf(api.components("responses"))).isEqualTo(codes);
  }

  @Test
  void every_code_is_explained_to_authors_of_clients() throws IOException {
    String page = Files.readString(Path.of("src/main/resources/docs/build/errors.md"));
    assertThat(ErrorCode.values()).allMatch(code -> page.contains("`" + code + "`"));
  }

  @Test
  void names_every_warning() {
    assertThat(api.components("schemas").getJsonObject("Warnings").encode())
        .contains(Stream.of(Warning.Code.values()).map(code -> "`" + code + "`").toList());
  }

  @Test
  void lists_each_code_under_its_status() {
    assertThat(api.operations())
        .allSatisfy(operation ->
            operation.statuses().stream()
                .filter(OpenApiAgreementTest::isError)
                .forEach(status -> assertCodes(operation, status)));
  }

  private static void assertCodes(Operation operation, String status) {
    boolean probe = operation.path().startsWith("/health/");
    Set<String> codes = operation.codes(status);
    assertThat(codes).as(operation + " " + status).matches(all -> probe || !all.isEmpty());
    assertThat(codes).allMatch(code -> statusOf(code) == Integer.parseInt(status));
  }

  private static boolean isError(String status) {
    return !status.equals("default") && Integer.parseInt(status) >= 400;
  }

  private static int statusOf(String code) {
    return ErrorCode.valueOf(code.toUpperCase(ROOT)).status();
  }
}
