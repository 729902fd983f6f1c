package dev.parley.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NodeIdentityTest {

  private static final String IP6 = "/ip6/2001:db8:1111:2222:3333:4444:5555:6666/tcp/4001";

  @Test
  void name_url_and_addresses_survive_the_blob() {
    NodeIdentity identity =
        new NodeIdentity(
            "Bootshaus Süd",
            "https://club.example:8443/chat",
            List.of("/dns4/club.example/tcp/4001", "/ip4/203.0.113.7/tcp/65535", IP6));

    assertThat(NodeIdentity.decode(identity.encode())).isEqualTo(identity);
  }

  @Test
  void the_host_of_the_url_is_written_once() {
    NodeIdentity identity =
        new NodeIdentity("A", "https://a.example", List.of("/dns4/a.example/tcp/4001"));

    assertThat(identity.encode().toHex()).isEqualTo("0101410209612e6578616d706c6507020fa1");
  }

  @Test
  void the_name_is_cut_and_later_addresses_are_dropped_when_room_runs_out() {
    String other = IP6.replace("6666", "7777");
    List<String> addresses = List.of(IP6, other, "/ip4/10.0.0.1/tcp/1");

    NodeIdentity read =
        NodeIdentity.decode(
            new NodeIdentity("ä".repeat(40), "https://club.example", addresses).encode());

    assertThat(read.name()).isEqualTo("ä".repeat(16));
    assertThat(read.url()).isEqualTo("https://club.example");
    assertThat(read.addresses()).containsExactly(IP6, "/ip4/10.0.0.1/tcp/1");
  }

  @Test
  void a_part_that_can_never_fit_is_left_out() {
    String host = "x".repeat(300);
    NodeIdentity identity =
        new NodeIdentity("A", "https://" + host, List.of("/dns/" + host + "/tcp/1", IP6));

    assertThat(NodeIdentity.decode(identity.encode()))
        .isEqualTo(new NodeIdentity("A", null, List.of(IP6)));
  }

  @Test
  void a_hostile_blob_yields_no_control_characters_and_no_odd_url() {
    byte[] blob = "\1\3a\33b\2\6a\"><b>\7\5xxa/b".getBytes(StandardCharsets.UTF_8);

    assertThat(NodeIdentity.decode(Bytes.of(blob)))
        .isEqualTo(new NodeIdentity("ab", null, List.of()));
  }

  @Test
  void any_bytes_can_be_read() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      byte[] blob = new byte[random.nextInt(20)];
      for (int at = 0; at < blob.length; at++) {
        blob[at] = (byte) (random.nextInt(12) - 1);
      }
      assertThat(NodeIdentity.decode(Bytes.of(blob))).isNotNull();
    }
  }
}
