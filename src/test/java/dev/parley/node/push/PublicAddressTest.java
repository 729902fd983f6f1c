package dev.parley.node.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublicAddressTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.0.0.0",
        "0.1.2.3",
        "10.0.0.1",
        "100.64.0.1",
        "100.127.255.255",
        "127.0.0.1",
        "127.9.9.9",
        "169.254.169.254",
        "172.16.0.1",
        "172.31.0.1",
        "192.0.0.8",
        "192.0.2.1",
        "192.168.1.1",
        "198.18.0.1",
        "198.19.0.1",
        "198.51.100.1",
        "203.0.113.1",
        "224.0.0.1",
        "240.0.0.1",
        "255.255.255.255",
        "::",
        "::1",
        "::ffff:127.0.0.1",
        "64:ff9b::7f00:1",
        "fc00::1",
        "fd12::1",
        "fe80::1",
        "fec0::1",
        "ff02::1",
        "2001::1",
        "2001:db8::1",
        "2002:7f00:1::"
      })
  void private_and_reserved_addresses_are_not_public(String ip) throws Exception {
    assertThat(PublicAddress.test(InetAddress.getByName(ip))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.1.1.1", "9.9.9.9", "100.63.0.1", "100.128.0.1", "142.250.185.74", "172.32.0.1",
        "192.0.3.1", "192.1.0.1", "198.20.0.1", "203.0.112.1", "223.255.255.1", "2001:4860::1",
        "2a00:1450:4001::200a", "2600:1901::1"
      })
  void global_addresses_are_public(String ip) throws Exception {
    assertThat(PublicAddress.test(InetAddress.getByName(ip))).isTrue();
  }
}
