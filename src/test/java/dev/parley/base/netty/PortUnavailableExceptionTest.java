package dev.parley.base.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.base.netty.PortUnavailableException.Reason;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortUnavailableExceptionTest {

  /// A message in a language that the code cannot know.
  private static final BindException FAILURE = new BindException("Adres zaten kullanımda");

  private static PortUnavailableException diagnose(String host, int port) {
    return PortUnavailableException.diagnose(host, port, FAILURE);
  }

  @Test
  void a_port_that_another_socket_listens_on_is_in_use() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(diagnose("127.0.0.1", other.getLocalPort()))
          .hasMessage("the port is in use")
          .hasCause(FAILURE);
    }
  }

  @Test
  void an_address_of_another_machine_is_named() {
    assertThat(diagnose("192.0.2.1", 3000).reason()).isEqualTo(Reason.FOREIGN_ADDRESS);
  }

  @Test
  void a_low_port_needs_a_privilege() {
    assumeTrue(!canListenOn(1_000), "this user may open privileged ports");

    assertThat(diagnose("127.0.0.1", 1_000).reason()).isEqualTo(Reason.PRIVILEGED);
  }

  @Test
  void a_low_port_is_in_use_if_the_user_has_the_privilege() throws IOException {
    assumeTrue(canListenOn(1_001), "needs the privilege to open low ports, as root has it");

    try (ServerSocket other = new ServerSocket(1_001, 1, InetAddress.getLoopbackAddress())) {
      assertThat(diagnose("127.0.0.1", other.getLocalPort()).reason()).isEqualTo(Reason.IN_USE);
    }
  }

  @Test
  void a_failure_that_no_probe_explains_keeps_its_message() {
    assertThat(diagnose("127.0.0.1", 0)).hasMessage(FAILURE.getMessage());
  }

  private static boolean canListenOn(int port) {
    try {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
