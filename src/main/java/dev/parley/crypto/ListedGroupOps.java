package dev.parley.crypto;

import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Signs the ops that create and join a listed group. Joins use its *open link*: an unlimited
/// invitation whose key derives from the group's id.
///
/// @param node the node for which the ops are signed
public record ListedGroupOps(NodeId node) {

  /// The parameters of a new listed group.
  public record Draft(ChatKind kind, Bytes nonce, String title, Terms terms) {}

  /// Derives the key of a group's open link, which is public.
  public static SigningKey linkKey(Hash chat) {
    return SigningKey.of(hash("parley/listed/1", chat));
  }

  /// Signs a chain of ops: the create, the add of the open link, and the add of the founder as
  /// admin.
  ///
  /// @param key the node's signing key
  /// @param founder the member who requested the group; a network's first group has none
  public List<MemberOp> create(SigningKey key, Draft draft, @Nullable Address founder, long ts) {
    ChatKind kind = draft.kind();
    Terms terms = draft.terms().with(Term.LISTED);
    Bytes nonce = draft.nonce();
    if (founder != null) {
      terms = terms.with(Term.INVITER, founder);
      // Mixes the founder into the nonce, so that nobody can claim the id of another member's
      // group.
      nonce =
          Bytes.of(Arrays.copyOf(hash("parley/listed-nonce/1", founder, nonce), nonce.length()));
    }
    if (kind == ChatKind.CHANNEL) {
      terms = terms.with(Term.RESPONSES);
    }
    Hash chat = Ids.groupChat(key.address(), kind, nonce);
    MemberOp create =
        sign(
            key,
            MemberOp.of(
                chat,
                key.address(),
                OpType.CREATE,
                Role.ADMIN,
                kind,
                nonce,
                draft.title(),
                List.of(),
                terms,
                unsigned(key, ts)));
    MemberOp link =
        add(key, chat, kind, create.key(), linkKey(chat).address(), Role.INVITATION, ts);
    return founder == null
        ? List.of(create, link)
        : List.of(create, link, add(key, chat, kind, link.key(), founder, Role.ADMIN, ts));
  }

  /// @param link the add of the open link
  public MemberOp join(Hash chat, ChatKind kind, Hash link, Address newcomer, long ts) {
    return add(linkKey(chat), chat, kind, link, newcomer, Role.MEMBER, ts);
  }

  private MemberOp add(
      SigningKey key, Hash chat, ChatKind kind, Hash prev, Address target, Role role, long ts) {
    return sign(
        key,
        MemberOp.of(
            chat,
            target,
            OpType.ADD,
            role,
            kind,
            Bytes.EMPTY,
            "",
            List.of(prev),
            unsigned(key, ts)));
  }

  private Signed unsigned(SigningKey key, long ts) {
    return new Signed(key.address(), ts, node, SigningString.PLAIN, null, 0);
  }

  private MemberOp sign(SigningKey key, MemberOp op) {
    Signature signature = key.sign(SigningString.PLAIN, SigningString.ofRecord(op));
    return op.signed(
        new Signed(key.address(), op.signed().originTs(), node, SigningString.PLAIN, signature, 0));
  }

  private static byte[] hash(String purpose, Bytes... parts) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update((purpose + '\0').getBytes(StandardCharsets.US_ASCII));
    Stream.of(parts).forEach(part -> hasher.update(part.view()));
    return hasher.digest();
  }
}
