package dev.parley.node.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalMachineTest {

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "127.0.1.1", "localhost", "[::1]"})
  void every_loopback_address_is_local(String host) {
    assertThat(LocalMachine.isHost(host)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1.evil.example", "127.evil.example", "127.0.0.999", "10.0.0.1"})
  void names_that_only_begin_like_one_are_not(String host) {
    assertThat(LocalMachine.isHost(host)).isFalse();
  }
}
