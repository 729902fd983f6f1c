package dev.parley.client.history;

import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The conversations of a user as a node listed them last, up to 10 000. */
final class StoredChats {

  private static final int MAX_CHATS = 10_000;

  private final DeviceStore store;

  StoredChats(DeviceStore store) {
    this.store = store;
  }

  Map<Hash, Conversation> read() {
    return decode(store.read());
  }

  /** Adds or replaces conversations. Above the limit, the least recently active are evicted. */
  void add(Collection<Conversation> conversations) {
    store.update(
        stored -> {
          Map<Hash, Conversation> all = decode(stored);
          conversations.forEach(
              added -> all.put(added.chat(), mayStay(added.last()) ? added : added.withLast(null)));
          return changed(stored, all);
        });
  }

  /** Nothing here would erase the preview of a message that disappears, or that of a change. */
  private static boolean mayStay(Preview last) {
    return last != null
        && !Content.Type.of(last.type()).isChange()
        && !(last.content() instanceof Content.Text text && !text.timer().isZero());
  }

  /** Removes the previews of messages that were edited or deleted. */
  void removePreviews(Set<Hash> ids) {
    Predicate<Conversation> isChanged = one -> one.last() != null && ids.contains(one.last().id());
    if (read().values().stream().anyMatch(isChanged)) {
      store.update(
          stored -> {
            Map<Hash, Conversation> all = decode(stored);
            all.replaceAll((chat, one) -> isChanged.test(one) ? one.withLast(null) : one);
            return changed(stored, all);
          });
    }
  }

  void remove(Hash chat) {
    store.update(
        stored -> {
          Map<Hash, Conversation> all = decode(stored);
          all.remove(chat);
          return changed(stored, all);
        });
  }

  void clear() {
    store.update(stored -> Bytes.EMPTY);
  }

  static List<Conversation> latestFirst(Collection<Conversation> conversations) {
    return conversations.stream()
        .sorted(
            Comparator.comparingLong(Conversation::lastHlc)
                .reversed()
                .thenComparing(Conversation::chat))
        .toList();
  }

  /**
   * A conversation with its newest message.
   *
   * @param noted null if it was never listed
   */
  static Conversation with(Conversation noted, Recipient chat, Message message, Content shown) {
    if (noted != null && noted.last() != null && noted.last().hlc() >= message.hlc()) {
      return noted;
    }
    Preview last = Preview.of(message).with(message.type(), Markdown.summary(shown), Bytes.EMPTY);
    if (noted != null) {
      return noted.withLast(last);
    }
    Address peer = chat instanceof Recipient.Peer user ? user.address() : null;
    return new Conversation(
        message.chat(), message.kind(), peer, "", true, last.hlc(), last, 0, false, 0, null);
  }

  /** A preview without its control, which may be long and is never shown. */
  private static Preview summary(Preview last) {
    return last.with(last.type(), Markdown.summary(last.content()), Bytes.EMPTY);
  }

  /** Encodes the conversations; returns {@code stored} itself if unchanged, to skip the write. */
  private static Bytes changed(Bytes stored, Map<Hash, Conversation> all) {
    CborOutput out = new CborOutput(512);
    latestFirst(all.values()).stream().limit(MAX_CHATS).forEach(one -> write(out, one));
    Bytes encoded = Bytes.of(out.toArray());
    return encoded.equals(stored) ? stored : encoded;
  }

  private static Map<Hash, Conversation> decode(Bytes stored) {
    Map<Hash, Conversation> all = new HashMap<>();
    CborReader in = new CborReader(stored.view());
    while (!in.atEnd()) {
      Conversation one = read(in);
      all.put(one.chat(), one);
    }
    return all;
  }

  private static void write(CborOutput out, Conversation one) {
    out.array(11).bytes(one.chat()).uint(one.kind().ordinal());
    out.bytes(one.peer() == null ? Bytes.EMPTY : one.peer()).text(one.title());
    out.bool(one.accepted()).uint(one.lastHlc());
    if (one.last() == null) {
      out.nil();
    } else {
      write(out, summary(one.last()));
    }
    out.uint(one.unread()).bool(one.unreadCapped()).uint(one.readPosition());
    if (one.peerRead() == null) {
      out.nil();
    } else {
      out.array(2).uint(one.peerRead().position()).uint(one.peerRead().ts()).end();
    }
    out.end();
  }

  private static Conversation read(CborReader in) {
    in.array();
    Hash chat = Hash.of(in.bytes(Hash.LENGTH));
    ChatKind kind = ChatKind.of(in.uint(255));
    byte[] peer = in.bytes(Address.LENGTH);
    return new Conversation(
        chat,
        kind,
        peer.length == 0 ? null : Address.of(peer),
        in.text(Limits.TITLE_BYTES),
        in.bool(),
        in.uint(),
        in.nil() ? null : preview(in),
        in.uint(Integer.MAX_VALUE),
        in.bool(),
        in.uint(),
        in.nil() ? null : peerRead(in));
  }

  private static ReadPosition peerRead(CborReader in) {
    in.array();
    return new ReadPosition(in.uint(), in.uint());
  }

  private static void write(CborOutput out, Preview last) {
    out.array(6).bytes(last.id()).bytes(last.author()).uint(last.ts()).uint(last.hlc());
    out.uint(last.type()).text(last.text()).end();
  }

  private static Preview preview(CborReader in) {
    in.array();
    return new Preview(
        Hash.of(in.bytes(Hash.LENGTH)),
        Address.of(in.bytes(Address.LENGTH)),
        in.uint(),
        in.uint(),
        in.uint(255),
        in.text(Limits.TEXT_BYTES),
        Bytes.EMPTY);
  }
}
