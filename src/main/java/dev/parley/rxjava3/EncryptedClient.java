package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.paged;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@link dev.parley.client.e2ee.EncryptedClient} for RxJava 3: end-to-end encryption. */
@Stable
public final class EncryptedClient {

  private final dev.parley.client.e2ee.EncryptedClient delegate;

  private EncryptedClient(dev.parley.client.e2ee.EncryptedClient delegate) {
    this.delegate = delegate;
  }

  /** Wraps an object of the API with futures. */
  public static EncryptedClient newInstance(dev.parley.client.e2ee.EncryptedClient delegate) {
    return new EncryptedClient(delegate);
  }

  /** Creates a client for one device. */
  public static EncryptedClient of(ParleyClient client, DeviceStore store) {
    return of(client, store, GroupCache.NONE);
  }

  /** Creates a client that need not download the ops of its groups again at each start. */
  public static EncryptedClient of(ParleyClient client, DeviceStore store, GroupCache groups) {
    return new EncryptedClient(
        dev.parley.client.e2ee.EncryptedClient.of(client.getDelegate(), store, groups));
  }

  /** The same object in the API with futures. */
  public dev.parley.client.e2ee.EncryptedClient getDelegate() {
    return delegate;
  }

  /** The client for everything that is not encrypted. Change groups with this one. */
  public ParleyClient plain() {
    return ParleyClient.newInstance(delegate.plain());
  }

  /** The user's own keys. */
  public OwnKeys keys() {
    return OwnKeys.newInstance(delegate.keys());
  }

  /** All members of a group, with its kind and title, as the signed ops prove them. */
  public Single<MemberPage> members(Hash chat) {
    return single(() -> delegate.members(chat));
  }

  /** The verified ops of a group. */
  public Single<List<MemberOp>> groupOps(Hash chat) {
    return single(() -> delegate.groupOps(chat));
  }

  /** The title of a group or channel, from its signed ops. */
  public Single<String> title(Hash chat) {
    return single(() -> delegate.title(chat));
  }

  /** Sends a message. Each subscription sends a new one. */
  public Single<Sent> send(Recipient to, Draft draft, WriteConcern concern) {
    return single(() -> delegate.send(to, draft, concern));
  }

  /** A page of decrypted messages of a chat. */
  public Single<ReadPage> messages(Recipient with, MessageFilter filter) {
    return single(() -> delegate.messages(with, filter));
  }

  /** The decrypted messages of that page and of all pages after it. */
  public Flowable<ReadMessage> allMessages(Recipient with, MessageFilter filter) {
    return paged(
        filter.after(),
        after -> messages(with, filter.next(after)),
        ReadPage::next,
        ReadPage::messages);
  }

  /** Decrypts messages of a chat that arrived in another way, for example as live events. */
  public Single<List<ReadMessage>> open(Recipient with, List<Message> messages) {
    return single(() -> delegate.open(with, messages));
  }

  /** A page of conversations with decrypted previews; {@code after} is null for the first. */
  public Single<ConversationPage> conversations(InboxFilter only, int limit, String after) {
    return single(() -> delegate.conversations(only, limit, after));
  }

  /** The conversations of all pages, latest activity first. */
  public Flowable<Conversation> allConversations(InboxFilter only, int pageSize) {
    return paged(
        null,
        after -> conversations(only, pageSize, after),
        ConversationPage::next,
        ConversationPage::conversations);
  }

  /** Updates the cached keys and groups. Call it for each event, before {@link #open}. */
  public Completable note(LiveEvent event) {
    return completable(() -> delegate.note(event));
  }

  /** Sets the user's public name, of at most 64 bytes; an empty name removes it. */
  public Completable setName(String name) {
    return completable(() -> delegate.setName(name));
  }

  /** The names of the users who have one. A name proves nothing. */
  public Single<Map<Address, String>> names(Collection<Address> users) {
    return single(() -> delegate.names(users));
  }

  /** Sends a message that every node can read. Each subscription sends a new one. */
  public Single<Sent> sendUnencrypted(Recipient to, Draft draft, WriteConcern concern) {
    return single(() -> delegate.sendUnencrypted(to, draft, concern));
  }

  /** Recreates a group without some members, and tells the old group in an encrypted message. */
  public Single<Receipt> renewGroup(Hash chat, Set<Address> without) {
    return single(() -> delegate.renewGroup(chat, without));
  }

  /**
   * Answers key requests and asks for missing keys at once. Emits the chats that wait for an
   * answer.
   */
  public Single<List<Recipient>> settleKeys() {
    return single(() -> delegate.settleKeys());
  }

  /** The others in a chat who have published a new public key in the last 30 days. */
  public Single<Map<Address, Instant>> newSecrets(Recipient chat) {
    return single(() -> delegate.newSecrets(chat));
  }

  /** Sets the user's public picture; an empty array removes it. */
  public Completable setPicture(byte[] file) {
    return completable(() -> delegate.setPicture(file));
  }
}
