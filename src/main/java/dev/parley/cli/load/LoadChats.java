package dev.parley.cli.load;

import dev.parley.client.Recipient;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/// The chats of a run, the same for the same users. Every fifth is a group, and the others are
/// dialogs.
final class LoadChats {

  private static final int CHATS_PER_GROUP = 5;
  private static final int GROUP_SIZE = 10;

  /// A user's view of a chat.
  record Membership(RequestSigner user, Recipient chat) {}

  /// @param members the first one creates the group
  /// @param nonce an input of the group's chat id
  record Group(List<RequestSigner> members, Bytes nonce) {}

  private final LoadUsers users;
  private final int count;

  LoadChats(LoadUsers users, int count) {
    this.users = users;
    this.count = count;
  }

  List<Group> groups() {
    return IntStream.range(0, count).filter(LoadChats::isGroup).mapToObj(this::group).toList();
  }

  /// Returns a member of a chat. Consecutive turns go through all members.
  Membership member(int chat, long turn) {
    if (isGroup(chat)) {
      Recipient group =
          new Recipient.Group(Ids.groupChat(user(chat, 0).address(), ChatKind.GROUP, nonce(chat)));
      return new Membership(user(chat, (int) (turn % groupSize())), group);
    }
    RequestSigner one = user(chat, 0);
    RequestSigner other = user(chat, 1 + chat / users.count() % (users.count() - 1));
    return turn % 2 == 0
        ? new Membership(one, new Recipient.Peer(other.address()))
        : new Membership(other, new Recipient.Peer(one.address()));
  }

  private static boolean isGroup(int chat) {
    return chat % CHATS_PER_GROUP == CHATS_PER_GROUP - 1;
  }

  private Group group(int chat) {
    return new Group(
        IntStream.range(0, groupSize()).mapToObj(offset -> user(chat, offset)).toList(),
        nonce(chat));
  }

  /// The nonce includes the number of users, since the members depend on it.
  private Bytes nonce(int chat) {
    return Bytes.of(
        ByteBuffer.allocate(Limits.NONCE_BYTES).putInt(chat).putInt(users.count()).array());
  }

  private int groupSize() {
    return Math.min(GROUP_SIZE, users.count());
  }

  private RequestSigner user(int chat, int offset) {
    return users.author((chat + offset) % users.count());
  }
}
