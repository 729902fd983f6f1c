package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Fuzz;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.wire.ProtoWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Messages, mutated at random.
@Tag("slow")
class KademliaMessageFuzzTest {

  private final Random random = new Random(Fuzz.SEED);

  @Test
  void mutated_messages_are_refused_or_valid() {
    Fuzz.repeat(
        1_000,
        () -> {
          byte[] encoded = message().encode();
          assertThat(KademliaMessage.decode(encoded).encode()).isEqualTo(encoded);
          for (int i = 0; i < 100; i++) {
            decode(mutate(encoded));
          }
        });
  }

  @Test
  void nested_lengths_that_lie_are_refused() {
    ProtoWriter peer = new ProtoWriter().bytes(1, NumberedPeers.random(random).bytes());
    byte[] answer = new ProtoWriter().number(1, 4).message(8, peer).toBytes();
    assertThat(KademliaMessage.decode(answer).closer()).hasSize(1);
    int peerLengthAt = 3;
    int idLengthAt = 5;
    assertThat(answer[peerLengthAt]).isEqualTo((byte) (answer.length - peerLengthAt - 1));
    assertThat(answer[idLengthAt]).isEqualTo((byte) (answer.length - idLengthAt - 1));

    for (int excess = 1; excess <= 40; excess++) {
      assertRefused(plus(answer, peerLengthAt, excess));
      assertRefused(plus(answer, idLengthAt, excess));
      // The id now ends outside of its peer, although the message has these bytes.
      byte[] followed =
          new ProtoWriter().number(1, 4).message(8, peer).bytes(2, new byte[40]).toBytes();
      assertRefused(plus(followed, idLengthAt, excess));
    }
    for (int missing = 1; missing < answer[peerLengthAt]; missing++) {
      assertRefused(plus(answer, peerLengthAt, -missing));
    }
  }

  private static byte[] plus(byte[] bytes, int at, int difference) {
    byte[] changed = bytes.clone();
    changed[at] = (byte) (changed[at] + difference);
    return changed;
  }

  private static void assertRefused(byte[] input) {
    assertThatThrownBy(() -> KademliaMessage.decode(input)).isInstanceOf(MalformedException.class);
  }

  @Test
  void every_changed_byte_and_truncation_is_refused_or_valid() {
    ProtoWriter peer = new ProtoWriter().bytes(1, NumberedPeers.random(random).bytes());
    byte[] answer = new ProtoWriter().number(1, 4).message(8, peer).toBytes();
    for (int at = 0; at < answer.length; at++) {
      for (int value = 0; value < 256; value++) {
        byte[] changed = answer.clone();
        changed[at] = (byte) value;
        decode(changed);
        decode(Arrays.copyOf(changed, at));
      }
    }
  }

  static void decode(byte[] input) {
    KademliaMessage message;
    try {
      message = KademliaMessage.decode(input);
    } catch (MalformedException e) {
      assertThat(e.getMessage()).isNotBlank();
      return;
    }
    assertThat(message.closer()).hasSizeLessThanOrEqualTo(KademliaMessage.MAX_PEERS);
    assertThat(message.closer())
        .allMatch(peer -> peer.addresses().size() <= KademliaMessage.MAX_ADDRESSES);
    byte[] again = message.encode();
    assertThat(KademliaMessage.decode(again).encode()).isEqualTo(again);
  }

  private KademliaMessage message() {
    KademliaMessage.Type[] types = KademliaMessage.Type.values();
    byte[] key = new byte[random.nextInt(40)];
    random.nextBytes(key);
    List<KademliaMessage.Peer> closer = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      Multiaddr address = NumberedPeers.everywhere(random.nextInt(10_000));
      List<Multiaddr> addresses =
          random.nextBoolean()
              ? List.of(address)
              : List.of(address, Multiaddr.parse("/dns4/a.b/tcp/1"));
      closer.add(
          new KademliaMessage.Peer(NumberedPeers.random(random), addresses, random.nextBoolean()));
    }
    return new KademliaMessage(types[random.nextInt(types.length)], key, closer);
  }

  private byte[] mutate(byte[] encoded) {
    byte[] mutated = encoded.clone();
    for (int times = 1 + random.nextInt(3); times > 0 && mutated.length > 0; times--) {
      int at = random.nextInt(mutated.length);
      switch (random.nextInt(4)) {
        case 0 -> mutated[at] ^= (byte) (1 << random.nextInt(8));
        case 1 -> mutated[at] = (byte) random.nextInt(256);
        case 2 -> mutated = Arrays.copyOf(mutated, at);
        default -> mutated = doubled(mutated, at);
      }
    }
    return mutated;
  }

  private static byte[] doubled(byte[] bytes, int from) {
    byte[] longer = Arrays.copyOf(bytes, bytes.length + bytes.length - from);
    System.arraycopy(bytes, from, longer, bytes.length, bytes.length - from);
    return longer;
  }
}
