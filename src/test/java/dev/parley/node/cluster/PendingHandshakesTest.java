package dev.parley.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingHandshakesTest {

  @Test
  void a_flood_from_one_address_closes_only_its_own_oldest_connections() throws Exception {
    PendingHandshakes pending = new PendingHandshakes();
    Socket member = from("10.0.0.2");
    pending.add(member);
    List<Socket> flood = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      flood.add(from("10.0.0.66"));
      pending.add(flood.get(i));
    }

    int firstOpen = flood.size() - (PendingHandshakes.MAX_HANDSHAKES - 1);
    assertThat(member.isClosed()).isFalse();
    assertThat(flood.subList(0, firstOpen)).allMatch(Socket::isClosed);
    assertThat(flood.subList(firstOpen, flood.size())).noneMatch(Socket::isClosed);
  }

  private static Socket from(String host) throws UnknownHostException {
    InetAddress address = InetAddress.getByName(host);
    return new Socket() {
      @Override
      public InetAddress getInetAddress() {
        return address;
      }
    };
  }
}
