package dev.parley.client.chat;

import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.GroupClient;
import dev.parley.client.LiveEvent;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.Sent;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileException;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A client for chatting: it encrypts, verifies, quotes what replies answer, and hides blocked
 * users. Thread-safe; no method blocks, unless it is built on {@link ParleyClient#blocking}.
 *
 * <pre>{@code
 * ChatClient chat = ChatClient.create(vertx, options, account.storage());
 * chat.incoming().handler(message -> chat.reply(message, "You said: " + message.text()));
 * }</pre>
 */
@Stable
@NullMarked
public interface ChatClient {

  /** Creates a client. It connects with the first request. */
  static ChatClient create(Vertx vertx, ClientOptions options, ChatStorage storage) {
    return ChatClientImpl.create(vertx, options, storage);
  }

  /** Creates a client on the connections of another one. */
  static ChatClient of(ParleyClient client, ChatStorage storage) {
    return ChatClientImpl.of(client, storage);
  }

  /** The user's address. */
  Address address();

  /** Creates and changes groups and channels. */
  GroupClient groups();

  /**
   * Publishes the user's public key, so that others can send encrypted messages. A user who has no
   * keys gets new ones. It does nothing if the node has the key, so a program can call it at each
   * start.
   *
   * @return fails with {@link MissingKeysException} if another device has the keys and this one has
   *     not, and with {@link RefusedException} while the node cannot tell
   */
  Future<Void> publishKey();

  /** Sends a text; see {@link #send(Recipient, Outgoing)}. */
  Future<Sent> send(Recipient to, String text);

  /** Answers a message in its chat. Readers see the message quoted above the answer. */
  Future<Sent> reply(ChatMessage to, String text);

  /**
   * Sends a text, files or both. To keep the order of messages, wait for each before the next. The
   * message gets the chat's {@link #timer}.
   *
   * @return fails with {@link NoEncryptionException} in a dialog with somebody who has no key (see
   *     {@link Outgoing#unencrypted}), and with {@link MissingKeysException} if this device lacks
   *     the user's keys
   */
  Future<Sent> send(Recipient to, Outgoing message);

  /**
   * Sends a kind of message that has no method of its own. An application sends its own kinds as
   * {@link Content.Unknown}. They are encrypted, but only texts disappear with the chat's timer.
   */
  Future<Sent> send(Recipient to, Content content);

  /**
   * Reacts to a message. It replaces the user's earlier reaction to it.
   *
   * @param emoji one emoji, or empty to take the reaction back
   * @return fails with {@link RefusedException} if the {@link #message} is not found, or if other
   *     clients would ignore the change; so do {@link #edit}, {@link #delete} and {@link #forward}
   */
  Future<Sent> react(Recipient chat, Hash id, String emoji);

  /**
   * Votes in a poll, which {@link Outgoing#of(Poll)} has sent. It replaces the user's earlier vote.
   *
   * @param options the indexes of the chosen options, from 0; none takes the vote back
   * @return fails with {@link RefusedException} if the {@link #message} is not found or is no poll,
   *     and with {@link Malformed} if the poll does not allow these options
   */
  Future<Sent> vote(Recipient chat, Hash id, List<Integer> options);

  /** Replaces the text of one of the user's messages. Its files, quote and timer stay. */
  Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup);

  /**
   * Deletes up to 16 messages for everybody: the user's own, or as an admin anybody's. Nodes delete
   * the user's own, with their edits and files. Those of others are erased by clients.
   */
  Future<Sent> delete(Recipient chat, Collection<Hash> ids);

  /** Sends a copy of a message, without its author. Its files are downloaded and encrypted anew. */
  Future<Sent> forward(Recipient from, Hash id, Recipient to);

  /**
   * Saves one of the {@link ChatMessage#downloads} in a directory, under its name. If another file
   * has that name, a number is added. Saving it again resumes, or finds the copy that is there.
   *
   * @return fails with {@link FileException} if the file is gone, incomplete or damaged
   */
  Future<Path> save(FileDownload file, Path directory);

  /** Fetches a file of at most 32 MiB into memory. */
  Future<byte[]> read(FileDownload file);

  /**
   * The bytes of a file from one position to before another. The stream begins when it gets a
   * handler, and stops when the handler is set to null.
   */
  ReadStream<Buffer> stream(FileDownload file, long from, long to);

  /** Ends an upload, so that its message fails. It has no effect once the message is on its way. */
  Future<Void> cancel(FileUpload file);

  /**
   * Makes the new messages of everybody in a chat disappear after a time. In a group only admins
   * can set it.
   *
   * @param timer whole seconds; zero turns it off
   */
  Future<Receipt> setTimer(Recipient chat, Duration timer);

  /**
   * Sets whether new members of a group or channel see earlier messages. It is for admins, and
   * opens neither what was written while it was off, nor disappearing messages.
   */
  Future<Receipt> setHistory(Hash group, boolean isOn);

  /** The time after which new messages in a chat disappear; zero for never. It asks the node. */
  Future<Duration> timer(Recipient chat);

  /**
   * The texts and files that others write to the user from now on, in all chats, but not those of
   * {@linkplain #bots bots}. An undecrypted message comes when its key does. One that cannot be
   * processed is left out. The log warns of that, and of each outage. Use {@link #events} to see
   * these too, or to resume after a restart.
   *
   * <p>The stream fails with a {@link MissingKeysException} if the user's keys were made or
   * replaced on another device, since it could decrypt nothing. It also fails if the storage is
   * damaged, and waits while the disk is full.
   */
  ReadStream<ChatMessage> incoming();

  /** Everything that happens in the user's chats from now on. */
  ReadStream<ChatEvent> events();

  /**
   * The same after a cursor. The stream connects and reconnects as {@link
   * ParleyClient#events(String)} does. After a {@link LiveEvent.Resync} the client compares all
   * chats with the node, and tells the messages that it has missed.
   *
   * @param after the {@link ChatEvent#cursor} of the last event that was handled; null to begin now
   */
  ReadStream<ChatEvent> events(@Nullable String after);

  /**
   * Lists messages of a chat, after their edits, reactions and deletes. The limit counts the
   * messages that people see. The client first fetches what it lacks for this page, and then reads
   * its storage. So the page also has what nodes have deleted since, and it is there if no node
   * answers.
   *
   * <p>A page in the past needs the later messages too, since they may change it. One call fetches
   * at most 20 000. See {@link ChatPage#hasAllChanges}.
   *
   * @return fails if no node answers and nothing is stored
   */
  Future<ReadResult<ChatPage>> messages(Recipient with, MessageFilter filter);

  /** Streams the items of all pages of {@link #messages}. Pages are fetched on demand. */
  ReadStream<ChatMessage> allMessages(Recipient with, MessageFilter filter);

  /**
   * One message with its changes, such as the one that a reply quotes. It is looked for in about
   * the latest 20 000 of the chat. Empty if it is not there, is hidden, or has disappeared.
   */
  Future<Optional<ChatMessage>> message(Recipient chat, Hash id);

  /**
   * Lists conversations, latest activity first, without those that blocking hides. A preview shows
   * its message after edits; that of a deleted message is a {@link Content.Delete}. The client
   * counts the unread messages itself where it has them all, and otherwise takes the count of the
   * node. The list also has the contacts whose messages have expired.
   *
   * @param after the {@code next} of the previous page, null for the first
   */
  Future<ReadResult<ConversationPage>> conversations(int limit, @Nullable String after);

  /** Streams the items of all pages of {@link #conversations}. Pages are fetched on demand. */
  ReadStream<Conversation> allConversations(int pageSize);

  /**
   * Fetches all messages of the accepted chats into the storage, the newest first, and hands back
   * what the node has lost. The next call skips what the device has.
   */
  Future<Void> fetchAll();

  /**
   * Searches the stored messages of all chats, without those of blocked users. It asks no node. An
   * edited message is found by its latest words.
   *
   * @param words a message must contain all of them, ignoring case and accents
   */
  Future<ChatPage> search(String words, MessageFilter filter);

  /**
   * The same in one chat, of one author, or both; null means all. With either, the words may be
   * empty.
   */
  Future<ChatPage> search(
      String words, @Nullable Recipient chat, @Nullable Address author, MessageFilter filter);

  /**
   * Marks a chat as read up to a position, such as {@link ChatMessage#hlc}. Others in it learn
   * that. Texts that arrived late are no longer unread either.
   */
  Future<Receipt> markRead(Recipient chat, long position);

  /**
   * Tells the others in a chat that the user is typing. Call it for each keystroke: it sends at
   * most one signal in four seconds, and does not repeat one that fails.
   */
  Future<Void> typing(Recipient chat);

  /**
   * The names of the users who have one and are not blocked. A name proves nothing: show a part of
   * the address too.
   */
  Future<Map<Address, String>> names(Collection<Address> users);

  /**
   * Finds a chat by an address, a chat id, or a whole name or title, ignoring case. Names are
   * looked up among the user's chats, their members and the people of the private network, but not
   * among the message requests of strangers. Anybody can take a name, so store the result rather
   * than the name.
   *
   * @return fails with {@link RefusedException} if the name is unknown, or if several look like it
   */
  Future<Recipient> findChat(String name);

  /**
   * Sets the user's public name, of at most 64 bytes; an empty name removes it.
   *
   * @return fails with {@link Malformed} if it has control or invisible characters
   */
  Future<Void> setName(String name);

  /**
   * Marks the user as a bot, for good. People see the mark beside its name, and the {@link
   * #incoming} of other bots leaves out its messages. A program can call it at each start.
   */
  Future<Void> markAsBot();

  /** Those of the users who are marked as bots. A program that does not say so is not found. */
  Future<Set<Address>> bots(Collection<Address> users);

  /**
   * Sets the user's public picture; an empty array removes it. It is not encrypted.
   *
   * @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is removed.
   * @return fails with {@link Malformed} if it is not
   */
  Future<Void> setPicture(byte[] file);

  /**
   * Fetches a user's picture; empty if there is none that is safe to decode, or the user is
   * blocked. A picture proves nothing: anybody can copy it.
   */
  Future<Optional<byte[]>> picture(Address user);

  /** The title, the members and the settings of a group or channel. */
  Future<GroupDetails> group(Hash chat);

  /** Returns a group as this device last saw it, without a request; empty if it is unknown. */
  Future<Optional<GroupDetails>> knownGroup(Hash chat);

  /**
   * Pins a message of a group for all its members. It is for admins. A sixth pin replaces the
   * oldest.
   *
   * @return fails with {@link RefusedException} if the {@link #message} is not found, or was
   *     deleted
   */
  Future<Receipt> pin(Hash group, Hash id);

  Future<Receipt> unpin(Hash group, Hash id);

  /**
   * The pinned messages of a group, the newest pin first. It fetches those that the device lacks,
   * and leaves out those that are gone or unreadable.
   */
  Future<List<ChatMessage>> pinned(Hash group);

  /**
   * Makes a link into a group or channel of which the user is an admin. If the user is an admin of
   * the private network, it leads into that too.
   *
   * @param uses how many may join by it
   * @param lifetime at most ten years
   */
  Future<JoinLink> invite(Hash group, int uses, Duration lifetime);

  /**
   * Joins the network and the group that a link leads to.
   *
   * @return the group, or the dialog with the link's maker; empty if it leads to the network alone.
   *     It fails with {@link LinkRefusedException} if the link does not let the user in.
   */
  Future<Optional<Recipient>> join(JoinLink link);

  /**
   * Turns a link into a group off. Those who came by it stay.
   *
   * @return fails with {@link RefusedException} if the group has no such link that the user may
   *     revoke, and may fail with {@link ManyJoinsException}
   */
  Future<Void> revoke(Hash group, JoinLink link);

  /**
   * Hides a user on all of this user's devices: the dialog, the name, what the user writes in
   * groups, and new groups to which the user adds this one. Nobody learns of it.
   */
  Future<Void> block(Address user);

  Future<Void> unblock(Address user);

  /** The blocked users, ordered by address. */
  Future<Set<Address>> blocked();

  /**
   * Answers the key requests that the client has seen and asks for the keys that it has missed.
   * Then it closes the client's connections, and ends its streams.
   */
  Future<Void> close();
}
