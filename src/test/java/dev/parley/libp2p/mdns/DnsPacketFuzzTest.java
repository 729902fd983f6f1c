package dev.parley.libp2p.mdns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Fuzz;
import dev.parley.base.Malformed;
import dev.parley.libp2p.identify.Mutations;
import dev.parley.libp2p.peers.TestPeers;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever bytes the local network carries: they are read within their bounds, or refused. */
@Tag("slow")
class DnsPacketFuzzTest {

  private final Random random = new Random(Fuzz.SEED);

  @Test
  void mutated_packets_are_bounded_or_refused() {
    byte[] original =
        new DnsPacket(
                true,
                List.of(DnsPacket.question("_p2p._udp.local", DnsRecordType.PTR)),
                Announcement.packet(
                        "_p2p._udp.local",
                        "abc",
                        TestPeers.peer(1),
                        List.of(TestPeers.address(1)),
                        120)
                    .records())
            .encoded();
    Fuzz.repeat(
        700,
        () -> {
          for (int i = 0; i < 100; i++) {
            byte[] mutated = Mutations.mutate(original, random);
            if (random.nextBoolean()) {
              // Compression: a pointer to anywhere.
              int at = 12 + random.nextInt(Math.max(1, mutated.length - 12));
              if (at + 1 < mutated.length) {
                mutated[at] = (byte) (0xc0 | random.nextInt(2));
                mutated[at + 1] = (byte) random.nextInt(mutated.length);
              }
            }
            read(mutated);
          }
        });
  }

  static void read(byte[] bytes) {
    DnsPacket packet;
    try {
      packet = DnsPacket.decode(bytes);
    } catch (Malformed refused) {
      assertThat(refused.getMessage()).isNotBlank();
      return;
    }
    assertThat(packet.questions().size() + packet.records().size())
        .isLessThanOrEqualTo(DnsPacket.MAX_ENTRIES);
    assertThat(packet.records()).allMatch(entry -> entry.name().length() <= 256);
    try {
      assertThat(Announcement.in(packet, "_p2p._udp.local", address -> true))
          .hasSizeLessThanOrEqualTo(Announcement.MAX_PEERS);
    } catch (Malformed refused) {
      assertThat(refused.getMessage()).isNotBlank();
    }
  }
}
