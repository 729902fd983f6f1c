package dev.parley.node.network;

import dev.parley.client.Author;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.network.NetworkFile.Stage;
import dev.parley.protocol.Access;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.SigningString;
import java.util.List;

/** Signs the first two ops of a roster. */
final class Founding {

  /** A root key creates one group only, so the id is unique without a random nonce. */
  private static final Bytes NONCE = Bytes.of(new byte[Limits.NONCE_BYTES]);

  private Founding() {}

  /**
   * The file of a new network. Its ops are stamped already, so each start can store the same two
   * again: after a crash, and after the database was lost.
   */
  static NetworkFile of(SigningKey root, NodeId node, String name, long nowMs) {
    Author author = new Author(root, SigningString.PLAIN, node);
    MemberOp create =
        author.record(nowMs, signed -> MemberOp.create(ChatKind.NETWORK, NONCE, name, signed));
    MemberOp add =
        author.record(
            nowMs,
            signed ->
                MemberOp.of(
                    create.chat(),
                    Signatures.addressOf(node),
                    OpType.ADD,
                    Role.NODE,
                    ChatKind.NETWORK,
                    Bytes.EMPTY,
                    "",
                    List.of(create.key()),
                    signed));
    return new NetworkFile(
        new NodeMembership(Access.PRIVATE, create.chat(), List.of()),
        List.of(create.stamped(Hlc.of(nowMs, 0)), add.stamped(Hlc.of(nowMs, 1))),
        null,
        Stage.AWAITING_ADMIN);
  }
}
