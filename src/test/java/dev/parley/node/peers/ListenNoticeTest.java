package dev.parley.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeConfig;
import dev.parley.protocol.Access;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/// Who can connect as a peer, and what the log says about it.
class ListenNoticeTest {

  private static final String PEER = "16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW";

  /// The settings of conf/node.toml, with these flags.
  private static NetworkOptions options(Map<String, String> flags) {
    return NodeConfig.load(null, Map.of(), flags).options().network();
  }

  private static ListenNotice ofOpen(NetworkOptions options) {
    return ListenNotice.of(options, Access.OPEN, WebSocketAccess.THIS_MACHINE);
  }

  @Test
  void a_private_node_gets_no_warning_about_strangers() {
    NetworkOptions options = options(Map.of("p2p.listen", "/ip4/0.0.0.0/tcp/4001"));
    ListenNotice notice = ListenNotice.of(options, Access.PRIVATE, WebSocketAccess.LOOPBACK);

    assertThat(notice.level()).isEqualTo(Level.INFO);
    assertThat(notice.text()).contains("only the nodes of the network");
  }

  @Test
  void an_open_node_says_whether_strangers_can_connect_through_its_http_port() {
    ListenNotice open = ListenNotice.of(options(Map.of()), Access.OPEN, WebSocketAccess.EXPOSED);
    ListenNotice closed = ListenNotice.of(options(Map.of()), Access.OPEN, WebSocketAccess.WITHHELD);

    assertThat(open.level()).isEqualTo(Level.WARN);
    assertThat(open.text()).contains("reaches the HTTP port can join", "p2p.allow_peers");
    assertThat(closed.level()).isEqualTo(Level.INFO);
    assertThat(closed.text()).contains("cannot connect", "p2p.websocket");
  }

  @Test
  void a_private_node_with_a_public_url_needs_no_port_for_peers() {
    ListenNotice notice =
        ListenNotice.of(options(Map.of()), Access.PRIVATE, WebSocketAccess.EXPOSED);

    assertThat(notice.text()).contains("through the HTTP port").doesNotContain("p2p.listen");
  }

  @Test
  void a_node_at_home_is_not_told_to_open_a_port() {
    ListenNotice notice =
        ListenNotice.of(options(Map.of()), Access.PRIVATE, WebSocketAccess.LOOPBACK);

    assertThat(notice.level()).isEqualTo(Level.INFO);
    assertThat(notice.text()).contains("needs no open port").doesNotContain("4001", "p2p.listen");
  }

  @Test
  void a_private_node_that_announces_a_closed_port_gets_a_warning() {
    NetworkOptions options = options(Map.of("p2p.announce", "/dns4/node.example.org/tcp/4001"));

    assertThat(ListenNotice.of(options, Access.PRIVATE, WebSocketAccess.LOOPBACK).level())
        .isEqualTo(Level.WARN);
  }

  @Test
  void by_default_only_this_machine_can_connect_and_the_log_says_how_to_change_that() {
    for (NetworkOptions options : List.of(NetworkOptions.DEFAULT, options(Map.of()))) {
      assertThat(options.listen()).containsExactly(Multiaddr.parse("/ip4/127.0.0.1/tcp/4001"));
      assertThat(options.isOpenToStrangers()).isFalse();
      assertThat(ofOpen(options).level()).isEqualTo(Level.INFO);
      assertThat(ofOpen(options).text()).contains("p2p.listen");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/ip4/0.0.0.0/tcp/0", "/ip6/::/tcp/4001", "/ip4/10.0.0.1/tcp/4001"})
  void a_port_that_is_open_to_every_peer_gets_a_warning(String address) {
    ListenNotice notice = ofOpen(options(Map.of("p2p.listen", "/ip6/::1/tcp/0," + address)));

    assertThat(notice.level()).isEqualTo(Level.WARN);
    assertThat(notice.text()).contains("reaches " + address + " can", "p2p.allow_peers");
  }

  @ParameterizedTest
  @CsvSource({"p2p.bootstrap, /dns4/node.example.org/tcp/4001/p2p/" + PEER})
  void a_node_on_loopback_that_dials_strangers_gets_a_warning(String name, String value) {
    NetworkOptions options = options(Map.of(name, value));

    assertThat(options.isOpenToStrangers()).isTrue();
    assertThat(ofOpen(options).level()).isEqualTo(Level.WARN);
    assertThat(ofOpen(options).text()).contains(name, "can copy", "p2p.allow_peers");
    assertThat(options(Map.of(name, value, "p2p.allow_peers", PEER)).isOpenToStrangers()).isFalse();
  }

  @Test
  void a_bootstrap_peer_on_this_machine_is_not_a_reason_for_a_warning() {
    NetworkOptions options = options(Map.of("p2p.bootstrap", "/ip4/127.0.0.1/tcp/1/p2p/" + PEER));

    assertThat(options.isOpenToStrangers()).isFalse();
  }

  @Test
  void a_list_of_allowed_peers_ends_the_warning() {
    NetworkOptions options =
        options(Map.of("p2p.listen", "/ip4/0.0.0.0/tcp/4001", "p2p.allow_peers", PEER));

    assertThat(options.isOpenToStrangers()).isFalse();
    assertThat(ofOpen(options).level()).isEqualTo(Level.INFO);
  }

  @ParameterizedTest
  @CsvSource({"p2p.announce, /dns4/node.example.org/tcp/4001"})
  void a_setting_that_needs_an_open_port_gets_a_warning_on_loopback(String name, String value) {
    ListenNotice notice = ofOpen(options(Map.of(name, value)));

    assertThat(notice.level()).isEqualTo(Level.WARN);
    assertThat(notice.text()).contains(name, "p2p.listen");
  }
}
