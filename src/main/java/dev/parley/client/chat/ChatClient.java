package dev.parley.client.chat;

import dev.parley.base.MalformedException;
import dev.parley.base.Preview;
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
import org.jspecify.annotations.Nullable;

/// The high-level client: it encrypts and verifies messages, stores them locally, and hides blocked
/// users. Thread-safe; no method blocks, unless it is built on [ParleyClient#blocking].
///
/// ```
/// ChatClient chat = ChatClient.create(vertx, options, account.storage());
/// chat.incoming().handler(message -> chat.reply(message, "You said: " + message.text()));
/// ```
@Preview
public interface ChatClient {

  /// Creates a client. It connects with the first request.
  static ChatClient create(Vertx vertx, ClientOptions options, ChatStorage storage) {
    return ChatClientImpl.create(vertx, options, storage);
  }

  /// Creates a client on the connections of another one.
  static ChatClient of(ParleyClient client, ChatStorage storage) {
    return ChatClientImpl.of(client, storage);
  }

  Address address();

  /// Creates and changes groups and channels.
  GroupClient groups();

  /// Publishes the user's public encryption key, and generates one if the user has none. The call
  /// is idempotent, so an application can make it at each start.
  ///
  /// @return fails with [MissingKeysException] if only another device has the private key, and with
  ///   [RefusedException] while the node is still syncing
  Future<Void> publishKey();

  /// Sends a text; see [#send(Recipient, Outgoing)].
  Future<Sent> send(Recipient to, String text);

  /// Replies to a message. Readers see the original quoted above the reply.
  Future<Sent> reply(ChatMessage to, String text);

  /// Sends a text, files or both. To keep the order of messages, wait for each before the next. The
  /// message gets the chat's [#timer].
  ///
  /// @return fails with [NoEncryptionException] in a dialog with somebody who has no key (see
  ///   [Outgoing#unencrypted]), and with [MissingKeysException] if this device does not have the
  ///   user's keys
  Future<Sent> send(Recipient to, Outgoing message);

  /// Sends a kind of message that has no method of its own. An application sends its own kinds as
  /// [Content.Unknown]. They are encrypted, but only texts disappear with the chat's timer.
  Future<Sent> send(Recipient to, Content content);

  /// Reacts to a message. The reaction replaces the user's earlier one.
  ///
  /// @param emoji one emoji, or empty to retract the reaction
  /// @return fails with [RefusedException] if the [#message] is not found, or if other clients
  ///   would ignore the change; so do [#edit], [#delete] and [#forward]
  Future<Sent> react(Recipient chat, Hash id, String emoji);

  /// Votes in a poll, which [Outgoing#of(Poll)] has sent. The vote replaces the user's earlier one.
  ///
  /// @param options the indexes of the chosen options, from 0; none retracts the vote
  /// @return fails with [RefusedException] if the [#message] is not found or is no poll, and with
  ///   [MalformedException] if the poll does not allow these options
  Future<Sent> vote(Recipient chat, Hash id, List<Integer> options);

  /// Replaces the text of one of the user's messages. Its files, quote and timer stay.
  Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup);

  /// Deletes up to 16 messages for everybody: the user's own, or as an admin anybody's. Nodes
  /// delete the user's own, with their edits and files. Those of others are erased by clients.
  Future<Sent> delete(Recipient chat, Collection<Hash> ids);

  /// Sends a copy of a message, without its author. Its files are downloaded and encrypted anew.
  Future<Sent> forward(Recipient from, Hash id, Recipient to);

  /// Saves one of the [ChatMessage#downloads] in a directory, under its name. If another file has
  /// that name, a number is added. Saving it again resumes, or finds the copy that is there.
  ///
  /// @return fails with [FileException] if the file is gone, incomplete or damaged
  Future<Path> save(FileDownload file, Path directory);

  /// Fetches a file of at most 32 MiB into memory.
  Future<byte[]> read(FileDownload file);

  /// Streams a byte range of a file, from `from` inclusive to `to` exclusive. The download starts
  /// when a handler is set, and stops on `handler(null)`.
  ReadStream<Buffer> stream(FileDownload file, long from, long to);

  /// Cancels an upload, so that sending its message fails. It has no effect once the message is
  /// being posted.
  Future<Void> cancel(FileUpload file);

  /// Makes the new messages of everybody in a chat disappear after a time. In a group only admins
  /// can set it.
  ///
  /// @param timer whole seconds; zero turns it off
  Future<Receipt> setTimer(Recipient chat, Duration timer);

  /// Sets whether new members of a group or channel can read earlier messages. Only admins are
  /// authorized. Messages written while sharing was off, and disappearing messages, are never
  /// shared.
  Future<Receipt> setHistory(Hash group, boolean isOn);

  /// Fetches the duration after which new messages in a chat disappear; zero for never.
  Future<Duration> timer(Recipient chat);

  /// Streams the texts and files that other users send from now on, in all chats, except those of
  /// [bots][#bots]. An undecryptable message is emitted when its key arrives. Messages that cannot
  /// be processed are skipped and logged, and outages are logged. Use [#events] to handle these
  /// yourself, or to resume after a restart.
  ///
  /// The stream fails with [MissingKeysException] if the user's keys were created or replaced on
  /// another device. It also fails if the storage is corrupt, and waits while the disk is full.
  ReadStream<ChatMessage> incoming();

  /// Streams all events in the user's chats from now on.
  ReadStream<ChatEvent> events();

  /// Streams all events in the user's chats after a cursor. The stream connects and reconnects as
  /// [ParleyClient#events(String)] does.
  ///
  /// If the node cannot resume at the cursor, as after a reboot of its machine, the stream emits a
  /// [LiveEvent.Resync], and then the missed messages at least once, with any storage. Messages
  /// from the two hours before the cursor can come again, so deduplicate by id. An older message
  /// that has reached the node only after the cursor is not emitted. Other missed events are lost.
  ///
  /// A [LiveEvent#cursor] does not tell what was missed. With such a cursor and a storage in
  /// memory, a resync fails the stream with a [RefusedException].
  ///
  /// @param after the [ChatEvent#cursor] of the last handled event; null to begin now
  ReadStream<ChatEvent> events(@Nullable String after);

  /// Lists a chat's messages with their edits, reactions and deletes applied. The limit counts
  /// visible messages. The client first downloads the missing messages and then reads its local
  /// storage, so the page includes messages that have expired on the nodes, and is available
  /// offline.
  ///
  /// An old page also needs all later messages, because they may edit it. One call downloads at
  /// most 20 000; see [ChatPage#hasAllChanges].
  ///
  /// @return fails if no node responds and nothing is stored
  Future<ReadResult<ChatPage>> messages(Recipient with, MessageFilter filter);

  /// Streams the items of all pages of [#messages]. Pages are fetched on demand.
  ReadStream<ChatMessage> allMessages(Recipient with, MessageFilter filter);

  /// Finds one message by id among about the latest 20 000 of a chat, with its changes applied. The
  /// result is empty if the message is missing, hidden or has disappeared.
  Future<Optional<ChatMessage>> message(Recipient chat, Hash id);

  /// Lists conversations, latest activity first, without those that blocking hides. A preview shows
  /// its message after edits; that of a deleted message is a [Content.Delete]. The client counts
  /// the unread messages itself where it has them all, and otherwise takes the count of the node.
  /// The list also has the contacts whose messages have expired.
  ///
  /// @param after the `next` of the previous page, null for the first
  Future<ReadResult<ConversationPage>> conversations(int limit, @Nullable String after);

  /// Streams the items of all pages of [#conversations]. Pages are fetched on demand.
  ReadStream<Conversation> allConversations(int pageSize);

  /// Syncs all accepted chats into the local storage, newest messages first, and re-uploads records
  /// that the node has lost. Later calls are incremental.
  Future<Void> fetchAll();

  /// Searches the stored messages of all chats, without those of blocked users. Makes no request.
  /// An edited message is found by its latest words.
  ///
  /// @param words a message must contain all of them, ignoring case and accents
  Future<ChatPage> search(String words, MessageFilter filter);

  /// Searches the stored messages, optionally restricted to one chat or one author, with all her
  /// keys. With a restriction, `words` may be empty.
  Future<ChatPage> search(
      String words, @Nullable Recipient chat, @Nullable Address author, MessageFilter filter);

  /// Marks a chat as read up to an HLC timestamp, such as [ChatMessage#hlc], and sends a read
  /// receipt. Messages that arrived late are marked as read too. For up to a day, the receipt stops
  /// before a text that waits for its key, and that text becomes unread when it is decrypted.
  Future<Receipt> markRead(Recipient chat, long position);

  /// Sends a typing indicator. Call it for each keystroke: it is throttled to one in four seconds,
  /// and never retried.
  Future<Void> typing(Recipient chat);

  /// Returns the display names of these users, except blocked ones. Anybody can choose any name, so
  /// show a part of the address too.
  Future<Map<Address, String>> names(Collection<Address> users);

  /// Finds a chat by an address, a chat id, or a whole name or title, ignoring case. Names are
  /// looked up among the user's chats, their members and the people of the private network, but not
  /// among the message requests of strangers. Anybody can take a name, so store the result rather
  /// than the name.
  ///
  /// @return fails with [RefusedException] if the name is unknown, or if several look like it
  Future<Recipient> findChat(String name);

  /// Sets the user's public name, of at most 64 bytes; an empty name removes it.
  ///
  /// @return fails with [MalformedException] if the name has control or invisible characters
  Future<Void> setName(String name);

  /// Permanently marks the user as a bot. Clients show a badge, and the [#incoming] stream of other
  /// bots skips this user's messages. The call is idempotent.
  Future<Void> markAsBot();

  /// Returns those of the users who have marked themselves as bots.
  Future<Set<Address>> bots(Collection<Address> users);

  /// Sets the user's public picture; an empty array removes it. It is not encrypted.
  ///
  /// @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is
  ///   removed.
  /// @return fails with [MalformedException] if the file is not such a picture
  Future<Void> setPicture(byte[] file);

  /// Fetches a user's picture; empty if there is none that is safe to decode, or the user is
  /// blocked. A picture proves nothing: anybody can copy it.
  Future<Optional<byte[]>> picture(Address user);

  /// Returns the title, the members and the settings of a group or channel.
  Future<GroupDetails> group(Hash chat);

  /// Returns a group as this device last saw it, without a request; empty if it is unknown.
  Future<Optional<GroupDetails>> knownGroup(Hash chat);

  /// Pins a message of a group for all its members. Only admins are authorized. A sixth pin
  /// replaces the oldest.
  ///
  /// @return fails with [RefusedException] if the [#message] is not found, or was deleted
  Future<Receipt> pin(Hash group, Hash id);

  Future<Receipt> unpin(Hash group, Hash id);

  /// Returns the pinned messages of a group, the newest pin first. Fetches those that the device is
  /// missing, and omits those that are gone or unreadable.
  Future<List<ChatMessage>> pinned(Hash group);

  /// Creates an invite link to a group or channel of which the user is an admin. If the user is an
  /// admin of the private network, the link also admits to the network.
  ///
  /// @param uses the maximum number of joins
  /// @param lifetime at most ten years
  Future<JoinLink> invite(Hash group, int uses, Duration lifetime);

  /// Joins the network and the group of an invite link.
  ///
  /// @return the group, or the dialog with the link's creator; empty for a link to the network
  ///   alone. Fails with [LinkRefusedException] if the link is rejected.
  Future<Optional<Recipient>> join(JoinLink link);

  /// Like [#join], but also accepts an admin's link that replaces a lost key. Others then show that
  /// key's messages as this user's, so call it only for the user's own lost key, and with a new
  /// one.
  Future<Optional<Recipient>> joinAsSuccessor(JoinLink link);

  /// Revokes an invite link of a group. Its invitees remain members.
  ///
  /// @return fails with [RefusedException] if the group has no such link that the user may revoke,
  ///   and may fail with [ManyJoinsException]
  Future<Void> revoke(Hash group, JoinLink link);

  /// Blocks a user on all devices of this account. That hides the blocked user's dialog, name,
  /// group messages and invitations to new groups. The blocked user is not notified.
  Future<Void> block(Address user);

  Future<Void> unblock(Address user);

  /// Returns the blocked users, ordered by address.
  Future<Set<Address>> blocked();

  /// Sends pending key grants and key requests, then closes the connections and ends all streams.
  Future<Void> close();
}
