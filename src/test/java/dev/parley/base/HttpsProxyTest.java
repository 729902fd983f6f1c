package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpsProxyTest {

  private static Optional<HttpsProxy> proxy(Map<String, String> environment) {
    return HttpsProxy.forServer("chat.example.org", 443, environment);
  }

  @ParameterizedTest
  @CsvSource({
    "http://proxy.example:3128/, proxy.example, 3128, ,",
    "proxy.example:3128, proxy.example, 3128, ,",
    "http://[2001:db8::1], 2001:db8::1, 80, ,",
    "http://ann:a%40b+c:d@proxy.example:8080, proxy.example, 8080, ann, a@b+c:d",
    "http://ann@proxy.example:8080, proxy.example, 8080, ann, ''"
  })
  void the_variable_is_read(String url, String host, int port, String user, String password) {
    assertThat(proxy(Map.of("HTTPS_PROXY", url)))
        .contains(new HttpsProxy(host, port, user, password));
  }

  @Test
  void the_name_in_lower_case_wins_and_an_empty_variable_is_none() {
    assertThat(proxy(Map.of("HTTPS_PROXY", "a:1", "https_proxy", "b:1")).get().host())
        .isEqualTo("b");
    assertThat(proxy(Map.of("HTTPS_PROXY", " ", "HTTP_PROXY", "a:1"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"socks5://a:secret@b:1", "https://a:secret@b", "a:secret @b", "a:secret@b:70000"})
  void an_unusable_proxy_is_not_bypassed_and_its_password_is_not_shown(String url) {
    assertThatThrownBy(() -> proxy(Map.of("HTTPS_PROXY", url)))
        .isInstanceOf(MalformedException.class)
        .hasMessageContaining("HTTPS_PROXY")
        .hasMessageNotContaining("secret");
    assertThat(proxy(Map.of("HTTPS_PROXY", "a:secret@b:1")).get()).hasToString("b:1");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost, '', true",
    "127.0.0.2, '', true",
    "[::1], '', true",
    "chat.example.org, '', false",
    "chat.example.org, *, true",
    "Chat.Example.org, 'a.test, example.ORG', true",
    "chat.example.org, .example.org, true",
    "chat.example.org, *.example.org, true",
    "notexample.org, example.org, false",
    "chat.example.org, chat.example.org:443, true",
    "chat.example.org, chat.example.org:8443, false",
    "10.1.2.3, 10.0.0.0/8, true",
    "11.1.2.3, 10.0.0.0/8, false",
    "10.1.2.3, '2.3,10.1.2.4,10.0.0.0/x', false",
    "2001:db8::443, 2001:db8::443, true",
    "2001:db8::1, [2001:db8::1]:443, true",
    "2001:db8::1, 2001:db8::/32, true"
  })
  void no_proxy_names_the_servers_that_are_reached_directly(
      String server, String list, boolean isDirect) {
    Map<String, String> environment = Map.of("HTTPS_PROXY", "proxy:1", "NO_PROXY", list);

    assertThat(HttpsProxy.forServer(server, 443, environment).isEmpty()).isEqualTo(isDirect);
  }
}
