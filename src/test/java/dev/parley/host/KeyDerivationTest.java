package dev.parley.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.SigningString;
import org.junit.jupiter.api.Test;

class KeyDerivationTest {

  private final KeyDerivation keys = new KeyDerivation(Hash.parse("11".repeat(32)), new byte[32]);

  /// Any change would lock all users of all applications out. The values are from OpenSSL's HKDF.
  @Test
  void the_keys_never_change() {
    assertThat(keys.user("4711").privateKey().toHex())
        .isEqualTo("d22cab1b8f65f7b4eb29ce921ebcd6feed7916789471aeab87430e7c82843f1a");
    assertThat(keys.user("4711").secret().toHex())
        .isEqualTo("08896d1184370c33e0178eba27f6d4fc5a4ec6ed40ced11d25f388aafd44a2f3");
    assertThat(keys.application().privateKey().toHex())
        .isEqualTo("416021b47fab01f454e76ebbb9517630df8f0e5e12c0836537ad90c92c4ab972");
    assertThat(keys.application().secret().toHex())
        .isEqualTo("d51055cba1e961bd6ec50b5441cc3715e155353393adaae0b08437df5d5867b9");
  }

  /// Any change would fork all groups of all applications.
  @Test
  void the_create_op_of_a_group_never_changes() {
    NodeId anyNode =
        NodeId.of(
            PrivateKey.of(KeyType.SECP256K1, SigningKey.random().privateKey()).peerId().bytes());
    RequestSigner signer =
        new RequestSigner(keys.application().key(), SigningString.PLAIN, anyNode);
    Bytes nonce = keys.groupNonce("5b");

    assertThat(nonce.toHex()).isEqualTo("3173841a7bf12f6c0c54d24fe012c9d2");
    assertThat(Groups.createOp(signer, ChatKind.GROUP, nonce).key().toHex())
        .isEqualTo("d85021f766555ae41328175679ef49cbc922b584ee17c220fc3309a1182ad50d");
    assertThat(Groups.createOp(signer, ChatKind.CHANNEL, nonce).key().toHex())
        .isEqualTo("7a136dc6452d705ebba2527b5b8100a47b63cef5456c9435207d7e3cda22193d");
  }

  @Test
  void an_id_that_could_collide_with_another_is_refused() {
    assertThatIllegalArgumentException().isThrownBy(() -> keys.user(""));
    assertThatThrownBy(() -> keys.user("\uD800")).isInstanceOf(MalformedException.class);
  }
}
