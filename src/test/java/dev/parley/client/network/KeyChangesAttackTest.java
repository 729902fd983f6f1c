package dev.parley.client.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.groups.Change;
import dev.parley.crypto.Consent;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ops that a dishonest node has stored do not mislead a client about who has a new key. */
class KeyChangesAttackTest {
  private static final NodeId NODE =
      NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());

  private final SigningKey root = SigningKey.random();
  private final SigningKey dora = SigningKey.random();
  private final SigningKey ben = SigningKey.random();
  private final SigningKey node = SigningKey.random();
  private final List<MemberOp> ops = new ArrayList<>();
  private final Hash network;
  private final Hash nodeAdd;
  private final Hash doraAdd;
  private Hash head;

  KeyChangesAttackTest() {
    ops.add(MemberOp.create(ChatKind.NETWORK, Bytes.of(new byte[16]), "Club", signed(root)));
    network = ops.get(0).chat();
    head = ops.get(0).key();
    nodeAdd = byRoot(Change.add(node.address(), Role.NODE));
    byRoot(Change.add(ben.address(), Role.MEMBER));
    doraAdd = byRoot(Change.add(dora.address(), Role.MEMBER));
  }

  private Signed signed(SigningKey author) {
    long ts = 1_000_000 + ops.size();
    return new Signed(author.address(), ts, NODE, SigningString.PLAIN, null, Hlc.of(ts, 0));
  }

  private Hash op(SigningKey author, Hash prev, Change change) {
    ops.add(change.toOp(network, ChatKind.NETWORK, List.of(prev), signed(author)));
    return ops.get(ops.size() - 1).key();
  }

  private Hash byRoot(Change change) {
    head = op(root, head, change);
    return head;
  }

  private void leave(Terms terms) {
    op(dora, doraAdd, Change.remove(dora.address(), Role.MEMBER).withTerms(terms));
  }

  private Address successor() {
    SigningKey key = SigningKey.random();
    leave(Consent.terms(network, dora.address(), key));
    byRoot(Change.add(key.address(), Role.MEMBER));
    return key.address();
  }

  private void replace(Address... joining) {
    SigningKey link = SigningKey.random();
    Hash add =
        byRoot(Change.invite(link.address(), Terms.NONE.with(Term.REPLACES, dora.address())));
    Stream.of(joining).forEach(key -> op(link, add, Change.add(key, Role.MEMBER)));
  }

  private Optional<NewKey> newKey() {
    return KeyChanges.of(ops).newKey(dora.address());
  }

  @Test
  void of_two_successors_neither_is_believed_until_an_admin_confirms_one() {
    Address one = successor();
    assertThat(newKey()).contains(new NewKey(dora.address(), one, null));
    Address other = successor();
    assertThat(newKey()).isEmpty();
    assertThat(KeyChanges.of(ops).followers(List.of(dora.address()))).containsOnly(one, other);

    replace(other);

    assertThat(newKey()).contains(new NewKey(dora.address(), other, root.address()));
  }

  @Test
  void the_youngest_link_that_was_used_outranks_older_ones_and_a_successor() {
    successor();
    replace();
    assertThat(newKey()).isEmpty();
    Address latest = SigningKey.random().address();

    replace(SigningKey.random().address());
    replace(latest);
    replace();

    assertThat(newKey()).map(NewKey::key).contains(latest);
  }

  @Test
  void a_member_is_not_passed_off_as_a_new_key() {
    leave(Terms.NONE.with(Term.SUCCESSOR, ben.address()));
    assertThat(newKey()).isEmpty();
    replace(ben.address());
    assertThat(newKey()).isEmpty();
    assertThat(KeyChanges.of(ops).followers(List.of(dora.address()))).isEmpty();
    assertThat(KeyChanges.of(ops).isIn(ben.address())).isTrue();
  }

  @Test
  void a_link_that_two_keys_have_used_names_nobody() {
    byRoot(Change.remove(dora.address(), Role.MEMBER));
    replace(SigningKey.random().address(), SigningKey.random().address());

    assertThat(newKey()).isEmpty();
  }

  @Test
  void a_node_neither_removes_nor_replaces_anybody_by_its_word_or_its_silence() {
    SigningKey link = SigningKey.random();
    op(node, nodeAdd, Change.remove(dora.address(), Role.MEMBER));
    Hash add =
        op(
            node,
            nodeAdd,
            Change.invite(link.address(), Terms.NONE.with(Term.REPLACES, dora.address())));
    op(link, add, Change.add(SigningKey.random().address(), Role.MEMBER));

    KeyChanges changes = KeyChanges.of(ops);

    assertThat(changes.isOut(dora.address())).isFalse();
    assertThat(changes.all()).isEmpty();
    assertThat(changes.isOut(SigningKey.random().address()))
        .as("whose join it withholds")
        .isFalse();
  }
}
