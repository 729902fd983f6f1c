package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import dev.parley.client.Recipient;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The operator of a node searches everything that it has on its disk.
class CuriousOperatorAttackTest {

  @TempDir private Path data;

  @Test
  void the_database_contains_no_plain_text_of_encrypted_messages() throws IOException {
    try (ClientTestNode node = ClientTestNode.start(data)) {
      TestDevice alice = TestDevice.create(node.url(), InstantSource.system());
      TestDevice bob = TestDevice.create(node.url(), InstantSource.system());
      alice.check();
      bob.check();
      Map<Address, Role> members = Map.of(bob.address(), Role.MEMBER);
      Hash group =
          await(alice.client().plain().groups().create(ChatKind.GROUP, "Tea", members)).chat();
      Recipient stranger = new Recipient.Peer(SigningKey.random().address());

      alice.send(bob.recipient(), "marmalade");
      alice.send(group, "marmalade");
      bob.send(group, "marmalade");
      alice.sendUnencrypted(stranger, "lemonade");
      assertThat(bob.texts(group)).containsExactly("marmalade", "marmalade");
    }

    assertThat(filesWith("lemonade")).isNotEmpty();
    assertThat(filesWith("marmalade")).isEmpty();
  }

  private List<Path> filesWith(String word) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      return files.filter(Files::isRegularFile).filter(file -> contains(file, word)).toList();
    }
  }

  private static boolean contains(Path file, String word) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(word);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
