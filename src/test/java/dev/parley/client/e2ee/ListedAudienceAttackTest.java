package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.groups.Change;
import dev.parley.client.groups.History;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A dishonest node lets keys into its listed group. Every client must compute the same readers.
class ListedAudienceAttackTest {

  private final SigningKey root = SigningKey.random();
  private final SigningKey node = SigningKey.random();
  private final NodeId origin =
      NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
  private final ListedGroupOps signer = new ListedGroupOps(origin);
  private final Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
  private final Address ben = SigningKey.random().address();
  private final List<MemberOp> group =
      new ArrayList<>(
          signer.create(
              node,
              new ListedGroupOps.Draft(ChatKind.GROUP, nonce, "Juniors", Terms.NONE),
              ben,
              1));
  private final List<MemberOp> roster =
      new ArrayList<>(
          List.of(
              author(root)
                  .record(1, signed -> MemberOp.create(ChatKind.NETWORK, nonce, "Club", signed))));
  private final Hash chat = group.get(0).chat();
  private Hash head = roster.getFirst().key();

  private RequestSigner author(SigningKey key) {
    return new RequestSigner(key, SigningString.PLAIN, origin);
  }

  private Hash inRoster(SigningKey signer, Hash prev, Change change) {
    MemberOp op =
        author(signer)
            .record(
                1 + roster.size(),
                signed ->
                    change.toOp(roster.getFirst().chat(), ChatKind.NETWORK, List.of(prev), signed));
    roster.add(op);
    return op.key();
  }

  private Hash byRoot(Change change) {
    head = inRoster(root, head, change);
    return head;
  }

  private Address smuggled() {
    Address key = SigningKey.random().address();
    group.add(signer.join(chat, ChatKind.GROUP, group.get(1).key(), key, 2));
    return key;
  }

  @Test
  void strangers_and_those_who_wait_follow_the_membership_ops_and_are_no_readers() {
    SigningKey poster = SigningKey.random();
    Address stranger = smuggled();
    Address waiting = smuggled();
    Address removed = smuggled();
    byRoot(Change.add(ben, Role.MEMBER));
    byRoot(Change.add(node.address(), Role.NODE));
    Hash link = byRoot(Change.invite(poster.address(), Terms.NONE.with(Term.APPROVAL)));
    inRoster(poster, link, Change.add(waiting, Role.MEMBER));
    byRoot(Change.add(removed, Role.MEMBER));
    Hash removal = byRoot(Change.remove(removed, Role.MEMBER));

    Audience audience =
        Audience.ofGroup(
            chat, group, GroupState.of(group), Roster.of(roster, GroupState.of(roster)));

    assertThat(audience.readers()).containsExactly(ben);
    Stream<Hash> appended =
        Stream.of(stranger, waiting)
            .sorted()
            .map(key -> Hash.parse("00".repeat(12) + key.toString().substring(2)));
    assertThat(audience.removals())
        .isEqualTo(Stream.concat(Stream.of(group.get(2).key(), removal), appended).toList());
  }

  @Test
  void the_node_may_not_write() {
    VerifiedGroup verified = VerifiedGroup.of(new History(group, List.of(), ""), ResolvedOps.NONE);

    assertThat(verified.allows(ChatKind.GROUP, ben, 1)).isTrue();
    assertThat(verified.allows(ChatKind.GROUP, node.address(), 1)).isFalse();
  }
}
