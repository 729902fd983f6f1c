package dev.parley.store.rows;

import dev.parley.base.Malformed;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Group;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Seniority;
import dev.parley.protocol.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The stored current state of a group.
 *
 * @param created the Create that counts
 * @param titled the place of the op that set the title
 * @param heads the heads that the node offers, in ascending order
 * @param members how many members there are, admins included
 * @param needsReplay whether each op of an admin needs a replay: if there are more heads than an op
 *     may name, or if an admin has left by an op outside the trunk
 */
public record GroupRow(
    Group group,
    Hash created,
    Seniority titled,
    List<Hash> heads,
    int members,
    boolean needsReplay) {

  private static final int FIXED = 1 + Hash.LENGTH + 4 + Hash.LENGTH + 4 + 2;

  public byte[] encode() {
    byte[] title = group.title().getBytes(StandardCharsets.UTF_8);
    ByteBuffer out = ByteBuffer.allocate(FIXED + heads.size() * Hash.LENGTH + title.length);
    out.put((byte) group.kind().ordinal()).put(created.view());
    out.putInt(titled.depth()).put(titled.op().view());
    out.putInt(members).put((byte) (needsReplay ? 1 : 0)).put((byte) heads.size());
    heads.forEach(head -> out.put(head.view()));
    return out.put(title).array();
  }

  static GroupRow of(byte[] value) {
    if (value.length < FIXED || value.length < FIXED + value[FIXED - 1] * Hash.LENGTH) {
      throw new Malformed("group", "has a wrong length");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    ChatKind kind = ChatKind.of(in.get());
    Hash created = hash(in);
    Seniority titled = new Seniority(in.getInt(), hash(in));
    int members = in.getInt();
    boolean needsReplay = in.get() != 0;
    List<Hash> heads = new ArrayList<>();
    for (int left = in.get(); left > 0; left--) {
      heads.add(hash(in));
    }
    String title = Utf8.decode(value, in.position(), in.remaining(), "title");
    return new GroupRow(new Group(kind, title), created, titled, heads, members, needsReplay);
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
