package dev.parley.libp2p.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.OwnJvm;
import dev.parley.libp2p.address.Multiaddr;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Peers report addresses with as many and as long parts as possible, which the host keeps.
@OwnJvm("it measures the heap")
@Tag("slow")
class LongAddressAttackTest {

  private static final int COUNT = 5_000;
  private static final String TEXT =
      "/ip4/9.9.9.9/tcp/4001" + ("/sni/\u0142" + "x".repeat(30)).repeat(14);

  @Test
  void an_address_takes_little_more_memory_than_its_bytes() {
    byte[] encoded = Multiaddr.parse(TEXT).encoded();

    long kept =
        Heap.keptBy(
            () -> IntStream.range(0, COUNT).mapToObj(_ -> Multiaddr.decode(encoded)).toList());

    assertThat(kept / COUNT).isLessThan(2 * Multiaddr.MAX_LENGTH);
    assertThat(Multiaddr.decode(encoded)).hasToString(TEXT);
  }
}
