package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.protocol.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Public keys of small order give the same secret, 32 zeros, with every private key: everybody
 * could read what is encrypted to them.
 */
class WeakInboxKeyAttackTest {

  private final Person alice = Person.of(1);
  private final Person bob = Person.of(2);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0000000000000000000000000000000000000000000000000000000000000000",
        "0100000000000000000000000000000000000000000000000000000000000000",
        "e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800",
        "5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157",
        "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
        "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
        "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f"
      })
  void weak_keys_are_refused_for_sealing_and_opening(String hex) {
    Bytes weak = Bytes.of(HexFormat.of().parseHex(hex));

    assertThat(InboxKey.isUsable(weak)).isFalse();
    assertThatThrownBy(() -> alice.seal(weak, alice.dialog(bob), Draft.text("x")))
        .isInstanceOf(Malformed.class);
    assertThatThrownBy(
            () -> MessageKey.between(bob.inboxKey(), weak, bob.publicKey(), alice.dialog(bob)))
        .isInstanceOf(Malformed.class);
  }
}
