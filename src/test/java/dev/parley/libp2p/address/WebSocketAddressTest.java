package dev.parley.libp2p.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebSocketAddressTest {

  @ParameterizedTest
  @CsvSource({
    "https://chat.example.org, /dns/chat.example.org/tcp/443/tls/ws",
    "https://chat.example.org:8443, /dns/chat.example.org/tcp/8443/tls/ws",
    "http://chat.example.org, /dns/chat.example.org/tcp/80/ws",
    "http://127.0.0.1:3000, /ip4/127.0.0.1/tcp/3000/ws",
    "https://[2001:db8::1], /ip6/2001:db8::1/tcp/443/tls/ws",
    "https://example.org/our/chat, /dns/example.org/tcp/443/tls/ws/http-path/our%2Fchat%2F",
    "https://example.org/a%20b, /dns/example.org/tcp/443/tls/ws/http-path/a%20b%2F"
  })
  void a_url_and_its_multiaddress_convert_both_ways(String url, String address) {
    assertThat(Multiaddr.ofUrl(URI.create(url))).hasToString(address);
    assertThat(Multiaddr.ofUrl(URI.create(url + "/?query#fragment"))).hasToString(address);
    assertThat(WebSocketAddress.of(Multiaddr.parse(address)).url()).isEqualTo(url);
  }

  @ParameterizedTest
  @CsvSource({
    "/dns4/example.org/tcp/443/wss, example.org, /",
    "/ip4/192.0.2.1/tcp/444/tls/sni/example.org/ws, example.org:444, /",
    "/ip6/::1/tcp/80/ws/http-path/chat, [::1], /chat",
    "/ip4/192.0.2.1/tcp/80/ws/http-path/%2Fchat, 192.0.2.1, /chat",
    "/ip4/192.0.2.1/tcp/80/ws/http-path/a%0D%0AEvil:%201, 192.0.2.1, /a%0D%0AEvil%3A%201"
  })
  void an_address_gives_the_host_and_path_of_the_request(String text, String host, String path) {
    WebSocketAddress address = WebSocketAddress.of(Multiaddr.parse(text));

    assertThat(address.authority()).isEqualTo(host);
    assertThat(address.path()).isEqualTo(path);
  }

  @Test
  void a_resolved_address_keeps_the_name_for_tls() {
    WebSocketAddress named = WebSocketAddress.of(URI.create("https://example.org"));

    assertThat(named.at(Multiaddr.tcp("192.0.2.1", 443)).multiaddr())
        .hasToString("/ip4/192.0.2.1/tcp/443/tls/sni/example.org/ws");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/ip4/192.0.2.1/tcp/443",
        "/ip4/192.0.2.1/tcp/443/tls",
        "/ip4/192.0.2.1/udp/443/ws",
        "/ip4/192.0.2.1/tcp/443/sni/example.org/ws",
        "/ip4/192.0.2.1/tcp/443/ws/p2p-circuit",
        "/ip4/192.0.2.1/tcp/443/tls/sni/a@b/ws",
        "/dns/example.org:25#/tcp/443/wss",
        "/dnsaddr/example.org/tcp/443/wss"
      })
  void other_addresses_are_not_websocket(String text) {
    assertThat(Multiaddr.parse(text).isWebSocket()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"example.org", "ftp://example.org", "https:///a", "https://a.org:70000"})
  void other_urls_are_refused(String url) {
    assertThatThrownBy(() -> Multiaddr.ofUrl(URI.create(url)))
        .isInstanceOf(MalformedException.class);
  }
}
