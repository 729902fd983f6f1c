package dev.parley.node.store.inbox;

import dev.parley.node.bus.Notification;
import dev.parley.node.bus.Query;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/// A store in which users write to each other, for the tests of notifications.
final class Inboxes implements AutoCloseable {

  final TestStore store;
  private int groups;

  Inboxes(Path directory) {
    store = new TestStore(directory);
  }

  /// The store of a private node. The first group that `root` creates is its roster.
  Inboxes(Path directory, Address root) {
    Hash network = Ids.groupChat(root, ChatKind.NETWORK, Bytes.of(new byte[16]));
    store = new TestStore(StoreOptions.at(directory).withNetwork(network), RecordFactory.NOW);
  }

  Hash group(Address creator, Address... members) {
    return create(ChatKind.GROUP, creator, members);
  }

  Hash create(ChatKind kind, Address creator, Address... members) {
    Bytes nonce = Bytes.of(ByteBuffer.allocate(16).putInt(groups++).array());
    Hash chat = Ids.groupChat(creator, kind, nonce);
    store.local(MemberOp.create(kind, nonce, "Crew", RecordFactory.signed(creator, store.nowMs)));
    for (Address member : members) {
      store.local(
          RecordFactory.op(creator, chat, OpType.ADD, member, Role.MEMBER, kind, store.nowMs));
    }
    return chat;
  }

  void add(Address author, Hash group, Address member, Role role) {
    store.local(
        RecordFactory.op(author, group, OpType.ADD, member, role, ChatKind.GROUP, store.nowMs));
  }

  /// Marks everything up to this millisecond as read.
  void reads(Address user, Hash chat) {
    store.local(
        ReadMark.of(chat, store.nowMs << 16 | 0xffff, RecordFactory.signed(user, store.nowMs)));
  }

  /// Whether the user's only conversation is accepted.
  boolean isAccepted(Address user) {
    Query.Conversations query = new Query.Conversations(user, InboxFilter.ACCEPTED, 1, null);
    return store.reads.answer(query).conversations().getFirst().accepted();
  }

  void remove(Address author, Hash group, Address member) {
    store.local(
        RecordFactory.op(
            author, group, OpType.REMOVE, member, Role.MEMBER, ChatKind.GROUP, store.nowMs));
  }

  Notification writes(Address from, Address to) {
    return stored(RecordFactory.dialog(from, to, "hi", store.nowMs));
  }

  Notification writesIn(Address from, Hash group) {
    return stored(RecordFactory.toGroup(from, group, ChatKind.GROUP, "hi", store.nowMs));
  }

  private Notification stored(Message message) {
    return notification(message, store.local(message).hlc());
  }

  static Notification notification(Message message, long hlc) {
    return Notification.of(message.withHlc(hlc));
  }

  static Notification invitation(Hash group) {
    return new Notification(Notification.Cause.INVITATION, group, false, null, null, 0);
  }

  boolean notifies(Address user, Notification... news) {
    Query.ShouldNotify query = new Query.ShouldNotify(user, List.of(news));
    return !store.reads.answer(query).all().isEmpty();
  }

  @Override
  public void close() {
    store.close();
  }
}
