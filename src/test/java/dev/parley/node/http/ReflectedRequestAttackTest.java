package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody hides a script in a request, or in a link that others follow, and hopes that the page
/// repeats it. A cache in between would hand that page to everybody.
class ReflectedRequestAttackTest {

  private static final String SCRIPT = "\"><script>evil7()</script>";

  @AutoClose
  private static final HttpTestNode proxied =
      HttpTestNode.with(
          new FaultyStore(), OptionsEditor.with(HttpTestNode.options(), "trustForwardedFor", true));

  @ParameterizedTest
  @ValueSource(strings = {"/docs", "/docs/run/network", "/docs-search.js", "/api", "/docs/a/b"})
  void no_request_data_is_reflected_in_a_page(String path) {
    String hostile =
        String.format(
            Locale.ROOT,
            "GET %s?found=%s HTTP/1.1\r\nHost: %s\r\nX-Forwarded-Host: %s\r\nConnection: close\r\n\r\n",
            path,
            SCRIPT.replace("\"", "%22"),
            SCRIPT,
            SCRIPT);
    try (RawConnection connection = new RawConnection(proxied.port())) {
      assertThat(connection.write(hostile).readAll())
          .startsWith("HTTP/1.1 ")
          .contains("sandbox")
          .doesNotContain("evil7");
    }
  }
}
