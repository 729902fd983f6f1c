package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.flowable;
import static dev.parley.rxjava3.Adapters.maybe;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Preview;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.buffer.Buffer;
import io.vertx.rxjava3.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// [dev.parley.client.chat.ChatClient] for RxJava 3: encrypts, verifies, quotes and blocks.
@Preview
public final class ChatClient {

  private final dev.parley.client.chat.ChatClient delegate;

  private ChatClient(dev.parley.client.chat.ChatClient delegate) {
    this.delegate = delegate;
  }

  /// Wraps a future-based client.
  public static ChatClient newInstance(dev.parley.client.chat.ChatClient delegate) {
    return new ChatClient(delegate);
  }

  /// Creates a client. It connects with the first request.
  public static ChatClient create(Vertx vertx, ClientOptions options, ChatStorage storage) {
    return of(ParleyClient.create(vertx, options), storage);
  }

  /// Creates a client on the connections of another one.
  public static ChatClient of(ParleyClient client, ChatStorage storage) {
    return new ChatClient(dev.parley.client.chat.ChatClient.of(client.getDelegate(), storage));
  }

  /// Returns the wrapped future-based client.
  public dev.parley.client.chat.ChatClient getDelegate() {
    return delegate;
  }

  /// Returns the user's address.
  public Address address() {
    return delegate.address();
  }

  /// Creates and changes groups and channels.
  public GroupClient groups() {
    return GroupClient.newInstance(delegate.groups());
  }

  /// Publishes the user's public key, unless the node has it.
  public Completable publishKey() {
    return completable(() -> delegate.publishKey());
  }

  /// Sends a text. Each subscription sends a new message.
  public Single<Sent> send(Recipient to, String text) {
    return single(() -> delegate.send(to, text));
  }

  /// Sends a text, a file or both.
  public Single<Sent> send(Recipient to, Outgoing message) {
    return single(() -> delegate.send(to, message));
  }

  /// Sends a kind of message that has no method of its own.
  public Single<Sent> send(Recipient to, Content content) {
    return single(() -> delegate.send(to, content));
  }

  /// Replies to a message. Readers see the original quoted above the reply.
  public Single<Sent> reply(ChatMessage to, String text) {
    return single(() -> delegate.reply(to, text));
  }

  /// Reacts to a message; an empty emoji retracts the reaction.
  public Single<Sent> react(Recipient chat, Hash id, String emoji) {
    return single(() -> delegate.react(chat, id, emoji));
  }

  /// Votes in a poll; an empty list retracts the vote.
  public Single<Sent> vote(Recipient chat, Hash id, List<Integer> options) {
    return single(() -> delegate.vote(chat, id, options));
  }

  /// Replaces the text of one of the user's messages.
  public Single<Sent> edit(Recipient chat, Hash id, String text, Markup markup) {
    return single(() -> delegate.edit(chat, id, text, markup));
  }

  /// Deletes messages for everybody: the user's own, or as an admin anybody's.
  public Single<Sent> delete(Recipient chat, Collection<Hash> ids) {
    return single(() -> delegate.delete(chat, ids));
  }

  /// Sends a copy of a message, without its author.
  public Single<Sent> forward(Recipient from, Hash id, Recipient to) {
    return single(() -> delegate.forward(from, id, to));
  }

  /// Saves a file in a directory, and overwrites nothing. Subscribing again resumes.
  public Single<Path> save(FileDownload file, Path directory) {
    return single(() -> delegate.save(file, directory));
  }

  /// Fetches a file of at most 32 MiB into memory.
  public Single<byte[]> read(FileDownload file) {
    return single(() -> delegate.read(file));
  }

  /// Streams a byte range of a file with backpressure, from `from` inclusive to `to` exclusive.
  public Flowable<Buffer> stream(FileDownload file, long from, long to) {
    return flowable(() -> delegate.stream(file, from, to));
  }

  /// Cancels an upload. Disposing of the subscription that sends it does not.
  public Completable cancel(FileUpload file) {
    return completable(() -> delegate.cancel(file));
  }

  /// Makes the new messages in a chat disappear after a time; zero turns that off.
  public Single<Receipt> setTimer(Recipient chat, Duration timer) {
    return single(() -> delegate.setTimer(chat, timer));
  }

  /// Pins a message of a group for all its members.
  public Single<Receipt> pin(Hash group, Hash id) {
    return single(() -> delegate.pin(group, id));
  }

  public Single<Receipt> unpin(Hash group, Hash id) {
    return single(() -> delegate.unpin(group, id));
  }

  /// Returns the pinned messages of a group, the newest pin first.
  public Single<List<ChatMessage>> pinned(Hash group) {
    return single(() -> delegate.pinned(group));
  }

  /// Sets whether new members of a group or channel see earlier messages.
  public Single<Receipt> setHistory(Hash group, boolean isOn) {
    return single(() -> delegate.setHistory(group, isOn));
  }

  /// Returns the time after which new messages in a chat disappear; zero for never.
  public Single<Duration> timer(Recipient chat) {
    return single(() -> delegate.timer(chat));
  }

  /// Returns one message with its changes; empty if it is not found.
  public Maybe<ChatMessage> message(Recipient chat, Hash id) {
    return maybe(() -> delegate.message(chat, id));
  }

  /// Streams the texts and files that others write, from the subscription on. Disposing
  /// disconnects.
  public Flowable<ChatMessage> incoming() {
    return flowable(() -> delegate.incoming());
  }

  /// Streams everything that happens in the user's chats, from the subscription on.
  public Flowable<ChatEvent> events() {
    return flowable(() -> delegate.events());
  }

  /// Streams the events after the one with this [ChatEvent#cursor]. After a resync it emits the
  /// missed messages at least once; see [dev.parley.client.chat.ChatClient#events(String)].
  public Flowable<ChatEvent> events(@Nullable String after) {
    return flowable(() -> delegate.events(after));
  }

  /// Returns a page of messages of a chat. It comes from the storage if no node responds.
  public Single<ReadResult<ChatPage>> messages(Recipient with, MessageFilter filter) {
    return single(() -> delegate.messages(with, filter));
  }

  /// Streams the visible messages, of that page and of all pages after it.
  public Flowable<ChatMessage> allMessages(Recipient with, MessageFilter filter) {
    return flowable(() -> delegate.allMessages(with, filter));
  }

  /// Returns a page of conversations, without hidden ones; `after` is null for the first.
  public Single<ReadResult<ConversationPage>> conversations(int limit, @Nullable String after) {
    return single(() -> delegate.conversations(limit, after));
  }

  /// Streams the conversations of all pages, latest activity first.
  public Flowable<Conversation> allConversations(int pageSize) {
    return flowable(() -> delegate.allConversations(pageSize));
  }

  /// Fetches all messages of the accepted chats into the storage.
  public Completable fetchAll() {
    return completable(() -> delegate.fetchAll());
  }

  /// Searches the stored messages for those that contain all these words.
  public Single<ChatPage> search(String words, MessageFilter filter) {
    return single(() -> delegate.search(words, filter));
  }

  /// Searches the stored messages, optionally restricted to one chat or one author.
  public Single<ChatPage> search(
      String words, @Nullable Recipient chat, @Nullable Address author, MessageFilter filter) {
    return single(() -> delegate.search(words, chat, author, filter));
  }

  /// Marks a chat as read up to a position, such as [ChatMessage#hlc].
  public Single<Receipt> markRead(Recipient chat, long position) {
    return single(() -> delegate.markRead(chat, position));
  }

  /// Returns the display names of these users. Anybody can choose any name.
  public Single<Map<Address, String>> names(Collection<Address> users) {
    return single(() -> delegate.names(users));
  }

  /// Finds a chat by an address, a chat id, or an unambiguous name or title.
  public Single<Recipient> findChat(String name) {
    return single(() -> delegate.findChat(name));
  }

  /// Returns the title, the members and the latest changes of a group or channel.
  public Single<GroupDetails> group(Hash chat) {
    return single(() -> delegate.group(chat));
  }

  /// Emits a group as this device last saw it, without a request; empty if it is unknown.
  public Maybe<GroupDetails> knownGroup(Hash chat) {
    return maybe(() -> delegate.knownGroup(chat));
  }

  /// Creates an invite link to a group or channel of which the user is an admin.
  public Single<JoinLink> invite(Hash group, int uses, Duration lifetime) {
    return single(() -> delegate.invite(group, uses, lifetime));
  }

  /// Joins by a link, and emits the chat that it leads to, if any.
  public Maybe<Recipient> join(JoinLink link) {
    return maybe(() -> delegate.join(link));
  }

  /// Joins by a link that replaces the user's lost key, and emits the chat that it leads to.
  public Maybe<Recipient> joinAsSuccessor(JoinLink link) {
    return maybe(() -> delegate.joinAsSuccessor(link));
  }

  /// Revokes an invite link of a group. Its invitees remain members.
  public Completable revoke(Hash group, JoinLink link) {
    return completable(() -> delegate.revoke(group, link));
  }

  /// Blocks a user on all devices of this account. The blocked user is not notified.
  public Completable block(Address user) {
    return completable(() -> delegate.block(user));
  }

  public Completable unblock(Address user) {
    return completable(() -> delegate.unblock(user));
  }

  /// Returns the blocked users, ordered by address.
  public Single<Set<Address>> blocked() {
    return single(() -> delegate.blocked());
  }

  /// Closes the client's connections, which completes its streams.
  public Completable close() {
    return completable(() -> delegate.close());
  }

  /// Tells the others in a chat that the user is typing; it may be called for each keystroke.
  public Completable typing(Recipient chat) {
    return completable(() -> delegate.typing(chat));
  }

  /// Sets the user's public name; an empty name removes it.
  public Completable setName(String name) {
    return completable(() -> delegate.setName(name));
  }

  /// Permanently marks the user as a bot. Clients show a badge, and other bots skip its messages.
  public Completable markAsBot() {
    return completable(() -> delegate.markAsBot());
  }

  /// Returns those of the users who are marked as bots.
  public Single<Set<Address>> bots(Collection<Address> users) {
    return single(() -> delegate.bots(users));
  }

  /// Sets the user's public picture; an empty array removes it.
  public Completable setPicture(byte[] file) {
    return completable(() -> delegate.setPicture(file));
  }

  /// Fetches a user's picture, if there is one.
  public Maybe<byte[]> picture(Address user) {
    return maybe(() -> delegate.picture(user));
  }
}
