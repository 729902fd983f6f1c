package dev.parley.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.KeyType;
import dev.parley.libp2p.PrivateKey;
import dev.parley.node.network.Founding;
import dev.parley.protocol.Hash;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class RecoveryKeysTest {

  private final SigningKey root = SigningKey.random();
  private final PrivateKey node = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
  private final RecoveryKeys keys =
      new RecoveryKeys(Founding.networkOf(root.address()), node, root);

  @Test
  void the_words_may_be_typed_without_the_rest() {
    String text = keys.text();
    String typed =
        text.substring(text.indexOf("Root key:")).replaceAll("\\d+ ", "").replace("\n", "\r\n");

    for (String variant : List.of(text, typed.toLowerCase(Locale.ROOT))) {
      assertThat(RecoveryKeys.parse(variant).text()).isEqualTo(text);
    }
    assertThat(text).doesNotContain("Network:");
    assertThat(text.lines()).allMatch(line -> line.length() < 80);
  }

  @Test
  void the_network_is_written_out_if_it_does_not_follow_from_the_root_key() {
    Hash other = Founding.networkOf(SigningKey.random().address());
    for (SigningKey key : Arrays.asList(root, null)) {
      RecoveryKeys read = RecoveryKeys.parse(new RecoveryKeys(other, node, key).text());
      assertThat(read.network()).isEqualTo(other);
      assertThat(read.node().peerId()).isEqualTo(node.peerId());
      assertThat(read.root() == null).isEqualTo(key == null);
    }
  }

  @Test
  void a_mistake_is_reported_with_its_place() {
    String text = keys.text();
    assertThatThrownBy(() -> RecoveryKeys.parse(text.replaceFirst(" 7 [a-z]+", " 7 qqq")))
        .hasMessageContainingAll("Root key:", "word 7");
    assertThatThrownBy(() -> RecoveryKeys.parse(text.substring(0, text.indexOf("Node key:"))))
        .hasMessageContaining("\"Node key:\" is missing");
    assertThatThrownBy(() -> RecoveryKeys.parse(text.substring(text.indexOf("Node key:"))))
        .hasMessageContaining("\"Root key:\" or");
  }
}
