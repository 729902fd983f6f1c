package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.Seniority;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The stored current state of a group.
///
/// @param created the authorized Create
/// @param titled the seniority of the op that set the title
/// @param heads the heads that the node offers, in ascending order
/// @param members how many members there are, admins included
/// @param needsReplay whether each op of an admin needs a replay: if there are more heads than an
///   op may reference, or if an admin has left by an op outside the trunk
public record GroupRow(
    Group group,
    Hash created,
    Seniority titled,
    List<Hash> heads,
    int members,
    boolean needsReplay) {

  private static final int FIXED = 1 + Hash.LENGTH + 4 + Hash.LENGTH + 4 + 2;

  private static final int NEEDS_REPLAY = 1;
  private static final int TAKES_RESPONSES = 2;
  private static final int LISTED = 4;

  public byte[] encode() {
    byte[] title = group.title().getBytes(StandardCharsets.UTF_8);
    ByteBuffer out = ByteBuffer.allocate(FIXED + heads.size() * Hash.LENGTH + title.length);
    out.put((byte) group.kind().ordinal()).put(created.view());
    out.putInt(titled.depth()).put(titled.op().view());
    int flags = (needsReplay ? NEEDS_REPLAY : 0) | (group.allowsResponses() ? TAKES_RESPONSES : 0);
    flags |= group.isListed() ? LISTED : 0;
    out.putInt(members).put((byte) flags).put((byte) heads.size());
    heads.forEach(head -> out.put(head.view()));
    return out.put(title).array();
  }

  static GroupRow of(byte[] value) {
    if (value.length < FIXED || value.length < FIXED + value[FIXED - 1] * Hash.LENGTH) {
      throw new MalformedException("group", "has a wrong length");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    ChatKind kind = ChatKind.of(in.get());
    Hash created = hash(in);
    Seniority titled = new Seniority(in.getInt(), hash(in));
    int members = in.getInt();
    int flags = in.get();
    List<Hash> heads = new ArrayList<>();
    for (int left = in.get(); left > 0; left--) {
      heads.add(hash(in));
    }
    String title = Utf8.decode(value, in.position(), in.remaining(), "title");
    Group group = new Group(kind, title, (flags & TAKES_RESPONSES) != 0, (flags & LISTED) != 0);
    return new GroupRow(group, created, titled, heads, members, (flags & NEEDS_REPLAY) != 0);
  }

  /// The members without the node that maintains a listed group.
  public int people() {
    return group.isListed() ? members - 1 : members;
  }

  public GroupRow withMembers(int count) {
    return new GroupRow(group, created, titled, heads, count, needsReplay);
  }

  private static Hash hash(ByteBuffer in) {
    byte[] hash = new byte[Hash.LENGTH];
    in.get(hash);
    return Hash.of(hash);
  }
}
