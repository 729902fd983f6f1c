package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import dev.parley.protocol.Address;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Strangers fill what a device remembers, so that it forgets what protects it from its node.
class CrowdingOutAttackTest {

  @TempDir private Path directory;

  @Test
  void the_names_of_strangers_do_not_evict_the_key_of_a_contact() {
    TestClock clock = new TestClock();
    try (ClientTestNode node = ClientTestNode.at(directory, clock)) {
      TestDevice alice = TestDevice.create(node.url(), clock);
      TestDevice bob = TestDevice.create(node.url(), clock);
      bob.check();
      await(alice.client().names(List.of(bob.address())));
      alice.send(bob.recipient(), "hello");

      List<Address> strangers = IntStream.range(0, 4_200).mapToObj(this::stranger).toList();
      new Device(alice.store())
          .update(known -> known.withContacts(strangers, (_, it) -> it.checked(1)));

      DeviceState state = new Device(alice.store()).state();
      assertThat(state.contact(bob.address()).hasKey()).isTrue();
      assertThat(state.contacts()).hasSizeLessThan(strangers.size());
    }
  }

  private Address stranger(int number) {
    return Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(number).array());
  }
}
