package dev.parley.node.cluster;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jgroups.util.Util;

/// Accepted connections that have not finished their TLS handshake. If there are too many, the IP
/// address with the most loses its oldest, so a stranger cannot keep members out. Thread-safe.
final class PendingHandshakes {

  static final int MAX_HANDSHAKES = 128;

  private final List<Socket> oldestFirst = new ArrayList<>();

  synchronized void add(Socket socket) {
    oldestFirst.add(socket);
    if (oldestFirst.size() <= MAX_HANDSHAKES) {
      return;
    }
    Map<InetAddress, Long> counts =
        oldestFirst.stream().collect(groupingBy(Socket::getInetAddress, counting()));
    long most = Collections.max(counts.values());
    Socket evicted =
        oldestFirst.stream()
            .filter(pending -> requireNonNull(counts.get(pending.getInetAddress())) == most)
            .findFirst()
            .orElseThrow();
    oldestFirst.remove(evicted);
    Util.close(evicted);
  }

  synchronized void remove(Socket socket) {
    oldestFirst.remove(socket);
  }

  synchronized void closeAll() {
    oldestFirst.forEach(Util::close);
  }
}
