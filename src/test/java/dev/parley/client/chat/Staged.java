package dev.parley.client.chat;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Posted;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.FetchProgress;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.ReadPosition;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Puts a model into a state without a node, for the tests of user interfaces. */
public final class Staged {

  public static final long NOON = 1_765_972_800_000L;

  private final ChatModel model;
  private int sent;

  public Staged(ChatModel model) {
    this.model = model;
  }

  /** A client whose node never answers. */
  public static ChatClient offlineClient() {
    ClientOptions options = ClientOptions.of(URI.create("http://127.0.0.1:1"), SigningKey.random());
    return ChatClient.of(ParleyClient.blocking(options), ChatStorage.inMemory());
  }

  /** A conversation with somebody of that name, the latest one so far. */
  public Chat person(String name) {
    Address address = SigningKey.random().address();
    name(address, name);
    Chat chat = model.chats.with(new Recipient.Peer(address));
    chat.activity = ++sent;
    chat.loaded = true;
    return chat;
  }

  public void name(Address user, String name) {
    model.names.learn(List.of(user), Map.of(user, name));
  }

  public void open(Chat chat) {
    model.chats.open(chat);
  }

  public ChatMessage writes(Chat chat, String text) {
    return replies(chat, null, text);
  }

  /** The peer writes a reply. */
  public ChatMessage replies(Chat chat, Quote quote, String text) {
    return add(chat, ((Recipient.Peer) chat.recipient).address(), quote, text);
  }

  public ChatMessage answers(Chat chat, String text) {
    return add(chat, model.self, null, text);
  }

  private ChatMessage add(Chat chat, Address author, Quote quote, String text) {
    return add(
        chat, author, quote, Content.Text.of(text).withReplyTo(quote == null ? null : quote.id()));
  }

  /** Somebody sends a text with any items, or a timer. */
  public ChatMessage add(Chat chat, Address author, Quote quote, Content content) {
    ChatMessage entry =
        ChatMessage.of(
                chat.recipient,
                posted(author, content),
                ChatFacts.of(model.self, chat.recipient, null, user -> false),
                NOON)
            .withQuote(quote);
    chat.arrived(entry);
    return chat.entry(entry.id()).orElse(entry);
  }

  /** Somebody sends a reaction, an edit or a delete. */
  public void changes(Chat chat, Address author, Content change) {
    chat.change(posted(author, change));
  }

  private Posted posted(Address author, Content content) {
    long ts = NOON + 1_000L * ++sent;
    Hash id = Hash.of(ByteBuffer.allocate(Hash.LENGTH).putInt(sent).array());
    return new Posted(
        id, author, ts, Hlc.of(ts, 0), content instanceof Content.Text, true, content, ts, null);
  }

  public void unread(Chat chat, int count) {
    chat.unread = count;
  }

  public void request(Chat chat) {
    chat.accepted = false;
  }

  public void title(Chat chat, String title) {
    chat.title = title;
  }

  public void peerRead(Chat chat, ReadPosition position) {
    chat.peerRead = position;
  }

  public void firstNew(Chat chat, ChatMessage lastRead) {
    chat.firstNew = chat.firstAfter(lastRead.hlc(), model.self);
  }

  public void otherNodes(Long... equalSince) {
    model.equalSince = List.of(equalSince);
  }

  public void connection(ChatModel.Connection connection) {
    model.connection = connection;
  }

  public static void progress(BackgroundFetch fetch, FetchProgress progress) {
    fetch.progress = progress;
  }
}
