package dev.parley.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.roster.NetworkBootstrap;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class RecoveryKeysTest {

  private final SigningKey root = SigningKey.random();
  private final PrivateKey node = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
  private final RecoveryKeys keys =
      new RecoveryKeys(NetworkBootstrap.networkOf(root.address()), node, root);

  @Test
  void the_words_may_be_typed_without_the_rest() {
    String text = keys.text();
    String typed =
        text.substring(text.indexOf("Root key:")).replaceAll("\\d+ ", "").replace("\n", "\r\n");

    for (String variant : List.of(text, typed.toLowerCase(Locale.ROOT).replace(":", ""))) {
      assertThat(RecoveryKeys.parse(variant).text()).isEqualTo(text);
    }
    assertThat(text).doesNotContain("Network id");
    assertThat(text.lines()).allMatch(line -> line.length() < 80);
  }

  @Test
  void text_after_the_last_word_is_ignored() {
    String copied = keys.text() + "\nKeep this text: from now on, backups leave out the root key.";

    assertThat(RecoveryKeys.parse(copied).text()).isEqualTo(keys.text());
  }

  @Test
  void without_a_root_key_the_network_is_written_out() {
    RecoveryKeys read = RecoveryKeys.parse(new RecoveryKeys(keys.network(), node, null).text());
    assertThat(read.network()).isEqualTo(keys.network());
    assertThat(read.node().peerId()).isEqualTo(node.peerId());
    assertThat(read.root()).isNull();
  }

  @Test
  void a_mistake_is_reported_with_its_place() {
    String text = keys.text();
    assertThatThrownBy(() -> RecoveryKeys.parse(text + text)).hasMessageContaining("twice");
    assertThatThrownBy(() -> RecoveryKeys.parse(text.replaceFirst(" 7 [a-z]+", " 7 qqq")))
        .hasMessageContainingAll("Root key:", "word 7");
    assertThatThrownBy(() -> RecoveryKeys.parse(text.substring(0, text.indexOf("Node key:"))))
        .hasMessageContaining("\"Node key:\" is missing");
    assertThatThrownBy(() -> RecoveryKeys.parse(text.substring(text.indexOf("Node key:"))))
        .hasMessageContaining("\"Root key:\" or");
  }
}
