package dev.parley.client;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A client for the HTTP API of one or more nodes, for one user. Thread-safe.
///
/// Futures fail with [ApiException] if the node responds with an error, [UnreachableException] if
/// no node responds, [UntrustedResponseException] if the response is invalid, and
/// [MalformedException] if an argument is, before anything is sent. A write whose response was lost
/// fails with [UnconfirmedException].
@Stable
public interface ParleyClient {

  /// The maximum number of identities that a node returns for one request.
  int IDENTITIES_PER_REQUEST = 256;

  /// Creates a client. It connects with the first request.
  static ParleyClient create(Vertx vertx, ClientOptions options) {
    return ParleyClientImpl.create(vertx, options);
  }

  /// Creates a client without an event loop: each method blocks until the response is there. It
  /// starts much faster, for programs that send a few requests and end. It has no [#events].
  static ParleyClient blocking(ClientOptions options) {
    return ParleyClientImpl.blocking(options);
  }

  Address address();

  /// Returns the current state of the node and its network, as in `GET /node`. It is not signed.
  Future<JsonObject> status();

  /// Like [#status], but signed: a private node shows its peers only then, and to operators with
  /// their ids.
  Future<JsonObject> signedStatus();

  /// Returns the node's health report, with problems and remedies. Only operators are authorized.
  Future<JsonObject> overview();

  /// Signs and sends a message without encrypting it.
  Future<Receipt> send(Recipient to, Draft draft, WriteConcern concern);

  /// Returns whether the node has stored a message or op of this user. Useful if the response to a
  /// write was lost.
  ///
  /// @param id the [Receipt#key], which the author can compute before sending
  Future<Boolean> isStored(Hash id);

  /// Lists messages of a chat, and verifies each of them. It omits those whose author may not write
  /// in the group, such as the reactions of a channel's readers, so even an empty page can have a
  /// [MessagePage#next].
  Future<MessagePage> messages(Recipient with, MessageFilter filter);

  /// Streams the items of all pages of [#messages]. Pages are fetched on demand.
  ReadStream<SignedMessage> allMessages(Recipient with, MessageFilter filter);

  /// Lists the user's conversations, latest activity first.
  ///
  /// @param after the `next` of the previous page, null for the first
  Future<ConversationPage> conversations(int limit, @Nullable String after);

  /// Streams the items of all pages of [#conversations]. Pages are fetched on demand.
  ReadStream<Conversation> allConversations(int pageSize);

  /// Marks all messages up to the HLC timestamp `hlc` as read. A timestamp in the future, from a
  /// node whose clock was ahead, is replaced by the current time.
  Future<Receipt> markRead(Recipient with, long hlc);

  /// Sends a typing indicator. Call it for each keystroke: it is throttled to one in four seconds,
  /// and never retried.
  Future<Void> typing(Recipient chat);

  /// Returns the client for creating and changing groups and channels.
  GroupClient groups();

  /// Returns a client on the same connections that never fails with [ManyJoinsException]. Use it
  /// for one change, after the user has agreed.
  ParleyClient allowingManyJoins();

  /// Recreates a group (see [GroupClient#renew]), and posts the new id in the old group.
  ///
  /// @param without the members to leave out
  Future<Receipt> renewGroup(Hash chat, Set<Address> without);

  /// Streams the events that concern the user, from now on.
  ReadStream<LiveEvent> events();

  /// Streams the events that concern the user: messages, changes to groups, read positions,
  /// identities and typing, without duplicates. The stream connects when it gets a handler, even if
  /// it is paused, and disconnects when the handler is set to null. It reconnects automatically,
  /// also to another node, and resumes where it stopped. It fails only if the nodes refuse the
  /// user, and ends when the client or its Vert.x is closed.
  ///
  /// Like [#messages], the stream omits a message whose author may not write in its group. If a
  /// post in a channel reaches the node before its author's promotion, only that list has it.
  ///
  /// @param after the [LiveEvent#cursor] of the last event that the program has handled; null to
  ///   begin now
  ReadStream<LiveEvent> events(@Nullable String after);

  /// Returns the current time as this client would sign it, in Unix milliseconds.
  long nowMs();

  Future<Void> close();
}
