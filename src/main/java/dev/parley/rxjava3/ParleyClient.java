package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.flowable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.SignedMessage;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.json.JsonObject;
import io.vertx.rxjava3.core.Vertx;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// [dev.parley.client.ParleyClient] for RxJava 3: calls a node for one user, without encryption.
@Stable
public final class ParleyClient {

  private final dev.parley.client.ParleyClient delegate;

  private ParleyClient(dev.parley.client.ParleyClient delegate) {
    this.delegate = delegate;
  }

  /// Wraps a future-based client.
  public static ParleyClient newInstance(dev.parley.client.ParleyClient delegate) {
    return new ParleyClient(delegate);
  }

  /// Creates a client. It connects with the first request.
  public static ParleyClient create(Vertx vertx, ClientOptions options) {
    return new ParleyClient(dev.parley.client.ParleyClient.create(vertx.getDelegate(), options));
  }

  /// Returns the wrapped future-based client.
  public dev.parley.client.ParleyClient getDelegate() {
    return delegate;
  }

  /// Returns the user's address.
  public Address address() {
    return delegate.address();
  }

  /// Returns the time that this client signs, in Unix milliseconds.
  public long nowMs() {
    return delegate.nowMs();
  }

  /// Returns the current state of the node and its network, as in `GET /node`.
  public Single<JsonObject> status() {
    return single(() -> delegate.status());
  }

  /// Like [#status], but signed: an operator of the node also sees the ids of its peers.
  public Single<JsonObject> signedStatus() {
    return single(() -> delegate.signedStatus());
  }

  /// Returns the node's health report, with problems and remedies. Only operators are authorized.
  public Single<JsonObject> overview() {
    return single(() -> delegate.overview());
  }

  /// Sends a message. Each subscription sends a new one.
  public Single<Receipt> send(Recipient to, Draft draft, WriteConcern concern) {
    return single(() -> delegate.send(to, draft, concern));
  }

  /// Returns whether the node has stored a message or op of this user.
  public Single<Boolean> isStored(Hash id) {
    return single(() -> delegate.isStored(id));
  }

  /// Returns a page of verified messages of a chat.
  public Single<MessagePage> messages(Recipient with, MessageFilter filter) {
    return single(() -> delegate.messages(with, filter));
  }

  /// Streams the verified messages of that page and of all pages after it.
  public Flowable<SignedMessage> allMessages(Recipient with, MessageFilter filter) {
    return flowable(() -> delegate.allMessages(with, filter));
  }

  /// Returns a page of the user's conversations; `after` is null for the first.
  public Single<ConversationPage> conversations(int limit, @Nullable String after) {
    return single(() -> delegate.conversations(limit, after));
  }

  /// Streams the conversations of all pages, latest activity first.
  public Flowable<Conversation> allConversations(int pageSize) {
    return flowable(() -> delegate.allConversations(pageSize));
  }

  /// Marks all messages up to `hlc` as read.
  public Single<Receipt> markRead(Recipient with, long hlc) {
    return single(() -> delegate.markRead(with, hlc));
  }

  /// Returns the groups and channels of the user.
  public GroupClient groups() {
    return GroupClient.newInstance(delegate.groups());
  }

  /// Recreates a group without some members, and posts the new id in the old group.
  public Single<Receipt> renewGroup(Hash chat, Set<Address> without) {
    return single(() -> delegate.renewGroup(chat, without));
  }

  /// Streams the events that concern the user, from the subscription on. Disposing disconnects.
  public Flowable<LiveEvent> events() {
    return flowable(() -> delegate.events());
  }

  /// Streams the events after the one with this [LiveEvent#cursor].
  public Flowable<LiveEvent> events(@Nullable String after) {
    return flowable(() -> delegate.events(after));
  }

  /// Returns a client on the same connections that confirms any number of joins.
  public ParleyClient allowingManyJoins() {
    return newInstance(delegate.allowingManyJoins());
  }

  /// Closes the client's connections, which completes its events.
  public Completable close() {
    return completable(() -> delegate.close());
  }

  /// Tells the others in a chat that the user is typing; it may be called for each keystroke.
  public Completable typing(Recipient chat) {
    return completable(() -> delegate.typing(chat));
  }
}
