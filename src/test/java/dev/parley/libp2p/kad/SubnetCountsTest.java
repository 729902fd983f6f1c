package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.peers.Reach;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubnetCountsTest {

  private final SubnetCounts neighbourhoods = new SubnetCounts(IpLimits.DEFAULT);

  @ParameterizedTest
  @CsvSource({
    "/ip4/198.51.100.1/tcp/1, /ip4/198.51.100.250/tcp/2, true",
    "/ip4/198.51.100.1/tcp/1, /ip4/198.51.101.1/tcp/1, false",
    "/ip6/2001:db8:1:2::1/tcp/1, /ip6/2001:db8:1:ffff::1/tcp/1, true",
    "/ip6/2001:db8:1::1/tcp/1, /ip6/2001:db8:2::1/tcp/1, false",
    "/ip6/::ffff:198.51.100.9/tcp/1, /ip4/198.51.100.1/tcp/1, true",
  })
  void addresses_with_the_same_prefix_are_in_one_subnet(String one, String other, boolean same) {
    boolean neighbours = where(one).equals(where(other));

    assertThat(neighbours).isEqualTo(same);
  }

  @Test
  void a_shorter_prefix_makes_larger_subnets() {
    SubnetCounts large =
        new SubnetCounts(OptionsEditor.with(IpLimits.DEFAULT, "ip4Prefix", 16, "ip6Prefix", 32));

    assertThat(large.of(Multiaddr.parse("/ip4/198.51.100.1/tcp/1")))
        .isEqualTo(large.of(Multiaddr.parse("/ip4/198.51.7.1/tcp/1")));
  }

  @ParameterizedTest
  @CsvSource({
    "/ip4/127.0.0.1/tcp/1",
    "/ip4/10.1.2.3/tcp/1",
    "/ip4/192.168.0.1/tcp/1",
    "/ip6/::1/tcp/1",
    "/ip6/fd00::1/tcp/1",
    "/dns4/example.org/tcp/1",
  })
  void local_addresses_and_names_are_not_counted(String address) {
    assertThat(where(address)).isNull();
  }

  @Test
  void without_exemptions_every_address_counts() {
    SubnetCounts strict = new SubnetCounts(IpLimits.DEFAULT.withExempt(List.of()));

    assertThat(strict.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/1"))).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({
    "/ip4/0.0.0.0/tcp/1, NOWHERE",
    "/ip6/::/tcp/1, NOWHERE",
    "/ip4/8.8.8.8/tcp/0, NOWHERE",
    "/ip4/224.0.0.1/tcp/1, NOWHERE",
    "/ip4/255.255.255.255/tcp/1, NOWHERE",
    "/ip6/ff02::1/tcp/1, NOWHERE",
    "/ip4/127.0.0.1/tcp/1, SAME_MACHINE",
    "/ip6/::ffff:127.0.0.1/tcp/1, SAME_MACHINE",
    "/dns4/localhost/tcp/1, SAME_MACHINE",
    "/ip4/172.20.0.1/tcp/1, SAME_NETWORK",
    "/ip4/100.64.0.1/tcp/1, SAME_NETWORK",
    "/ip6/fe80::1/tcp/1, SAME_NETWORK",
    "/dns4/printer.local/tcp/1, SAME_NETWORK",
    "/ip4/172.32.0.1/tcp/1, ANYWHERE",
    "/dns4/example.org/tcp/1, ANYWHERE",
  })
  void each_address_has_the_expected_scope(String address, Reach scope) {
    assertThat(Reach.ofAnyTransport(Multiaddr.parse(address))).isEqualTo(scope);
  }

  private IpNetwork where(String address) {
    return neighbourhoods.of(Multiaddr.parse(address));
  }
}
