package dev.parley.client;

import dev.parley.base.Chunks;
import dev.parley.base.MalformedException;
import dev.parley.base.async.PagedStream;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.SendConditions;
import dev.parley.client.events.EventMapper;
import dev.parley.client.events.EventStream;
import dev.parley.client.events.LiveEventReader;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.events.LiveEventRecords.RejectedImpl;
import dev.parley.client.groups.AuthorFilter;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.groups.GroupMode;
import dev.parley.client.groups.JoinBudget;
import dev.parley.client.groups.OpStore;
import dev.parley.client.http.BlockingHttp;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.NodeInfo;
import dev.parley.client.http.RequestFields;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.http.SignedRequests;
import dev.parley.client.http.VertxHttp;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The low-level client of a node's HTTP API. Implements [ParleyClient], and adds internal methods.
///
/// It turns a draft into a request, has [SignedRequests] sign and send it, and verifies the records
/// in responses. Encryption and local storage belong to the layers above. Thread-safe.
public final class ParleyClientImpl implements ParleyClient {

  /// The Vert.x instance, unless this is a blocking client.
  private final @Nullable Vertx vertx;

  private final SignedRequests requests;
  private final GroupClientImpl groups;
  private final GroupMode mode;
  private final AuthorFilter authors;

  /// Limits the joins that this client confirms. Absent if the user has allowed any number.
  private final @Nullable JoinBudget joins;

  private final Procedures procedures;
  private final Consumer<Message> onStored;

  ParleyClientImpl(@Nullable Vertx vertx, SignedRequests requests) {
    this(vertx, new Procedures(vertx), requests, GroupMode.plaintext(), new JoinBudget(), _ -> {});
  }

  private ParleyClientImpl(
      @Nullable Vertx vertx,
      Procedures procedures,
      SignedRequests requests,
      GroupMode mode,
      @Nullable JoinBudget joins,
      Consumer<Message> onStored) {
    this.vertx = vertx;
    this.procedures = procedures;
    this.onStored = onStored;
    this.requests = requests;
    this.mode = mode;
    this.joins = joins;
    this.groups = new GroupClientImpl(requests, mode, joins);
    this.authors = new AuthorFilter(groups);
  }

  public static ParleyClientImpl create(Vertx vertx, ClientOptions options) {
    return new ParleyClientImpl(
        vertx, new SignedRequests(nodes -> new VertxHttp(vertx, options, nodes), options));
  }

  public static ParleyClientImpl blocking(ClientOptions options) {
    return new ParleyClientImpl(
        null, new SignedRequests(nodes -> new BlockingHttp(options, nodes), options));
  }

  /// Whether this client runs without an event loop, and so cannot do background work.
  public boolean isBlocking() {
    return vertx == null;
  }

  @Override
  public Address address() {
    return requests.address();
  }

  /// The node's description, cached after the first call.
  public Future<NodeInfo> node() {
    return requests.node();
  }

  @Override
  public Future<JsonObject> status() {
    return requests.status();
  }

  @Override
  public Future<JsonObject> signedStatus() {
    return requests.get("/node", json -> json);
  }

  /// Whether the node reports that it may still be missing records from its peers.
  public Future<Boolean> isCatchingUp() {
    return status()
        .map(node ->
            node.getJsonObject("network", new JsonObject()).getBoolean("catching_up", false));
  }

  @Override
  public Future<JsonObject> overview() {
    return requests.get("/operator", json -> json);
  }

  @Override
  public Future<Receipt> send(Recipient to, Draft draft, WriteConcern concern) {
    return send(to, draft, concern, SendConditions.NONE);
  }

  /// Sends a message that fails with `moved_on` if one of the conditions does not hold.
  public Future<Receipt> send(
      Recipient to, Draft draft, WriteConcern concern, SendConditions conditions) {
    return send(to, draft, concern, 0, conditions, _ -> {});
  }

  /// Sends a message conditionally, and reports each signed attempt to the caller.
  ///
  /// @param replacedTs the signed time of the message being replaced; the new one is signed later
  /// @param onSigned receives each signed attempt before it is sent. It may block. If it throws,
  ///   nothing is sent.
  public Future<Receipt> send(
      Recipient to,
      Draft draft,
      WriteConcern concern,
      long replacedTs,
      SendConditions conditions,
      Consumer<Message> onSigned) {
    return send(
        to, draft, concern, () -> requests.messageTsAfter(replacedTs), conditions, onSigned);
  }

  /// Retries a message whose response was lost, with the same id but new preconditions.
  public Future<Receipt> sendAgain(
      UnconfirmedException lost,
      Recipient to,
      Draft draft,
      WriteConcern concern,
      SendConditions conditions) {
    return send(to, draft, concern, lost::ts, conditions, _ -> {});
  }

  private Future<Receipt> send(
      Recipient to,
      Draft draft,
      WriteConcern concern,
      LongSupplier time,
      SendConditions conditions,
      Consumer<Message> onSigned) {
    boolean controlOnly = draft.type() > 0 && draft.text().isEmpty();
    JsonObject body = new JsonObject().put("msg_type", draft.type());
    if (!controlOnly) {
      body.put("text", draft.text());
    }
    if (!draft.control().isEmpty()) {
      body.put("control", RequestFields.base64(draft.control()));
    }
    body.mergeIn(JsonTrees.of(ApiJson::writeDirective, Drafts.directive(draft)));
    RequestFields.putConditions(body, conditions);
    String path = to.path() + (controlOnly ? "/control" : "/messages");
    return kindOf(to)
        .compose(kind ->
            requests.write(
                "POST",
                path + concern.query(),
                time,
                signed -> message(to, kind, draft, signed),
                onSigned,
                body,
                this::stored));
  }

  private Receipt stored(JsonObject answer, Message message) {
    Receipt receipt = ResponseReader.receipt(answer, "msg_id", message);
    onStored.accept(message.withHlc(receipt.hlc()));
    return receipt;
  }

  private static Message message(Recipient to, ChatKind kind, Draft draft, Signed signed) {
    Directive directive = Drafts.directive(draft);
    return switch (to) {
      case Recipient.Peer(var peer) ->
          Message.dialog(peer, draft.type(), draft.text(), draft.control(), directive, signed);
      case Recipient.Group(var chat) ->
          Message.group(chat, kind, draft.type(), draft.text(), draft.control(), directive, signed);
    };
  }

  /// Writes the record of a file, and waits until it is committed. A size of 0 withdraws it.
  public Future<Receipt> putFile(Recipient to, Hash id, long size) {
    return kindOf(to)
        .compose(kind ->
            requests.write(
                "POST",
                to.path() + "/files?wait=committed",
                signed ->
                    to instanceof Recipient.Peer peer
                        ? FileRecord.dialog(peer.address(), id, size, signed)
                        : FileRecord.group(to.chat(address()), kind, id, size, signed),
                new JsonObject().put("file_id", id.toHex()).put("size", size),
                (json, file) -> ResponseReader.receipt(json, "msg_id", file)));
  }

  @Override
  public Future<Boolean> isStored(Hash id) {
    return requests
        .get("/records/" + id, _ -> true)
        .recover(failure ->
            isNotFound(failure) ? Future.succeededFuture(false) : Future.failedFuture(failure));
  }

  private static boolean isNotFound(Throwable failure) {
    return failure instanceof ApiException api && api.code().equals("not_found");
  }

  @Override
  public Future<MessagePage> messages(Recipient with, MessageFilter filter) {
    return recordPage(with, filter)
        .compose(page ->
            authors
                .apply(page.records())
                .map(allowed ->
                    new MessagePageImpl(allowed, page.rejected(), page.next(), page.peerRead())));
  }

  @Override
  public ReadStream<SignedMessage> allMessages(Recipient with, MessageFilter filter) {
    return new PagedStream<>(
        filter.after(),
        after -> messages(with, filter.next(after)),
        MessagePage::next,
        MessagePage::messages);
  }

  /// Lists all that the node lists for a chat, as verified records; see [AuthorFilter].
  public Future<MessagePageImpl> recordPage(Recipient with, MessageFilter filter) {
    Hash chat = with.chat(address());
    boolean isDialog = with instanceof Recipient.Peer;
    return requests.get(
        with.path() + "/messages" + filter.query(),
        json -> ResponseReader.messages(json, chat, isDialog));
  }

  @Override
  public Future<ConversationPage> conversations(int limit, @Nullable String after) {
    return conversations(InboxFilter.ALL, limit, after);
  }

  @Override
  public ReadStream<Conversation> allConversations(int pageSize) {
    return new PagedStream<>(
        null,
        after -> conversations(pageSize, after),
        ConversationPage::next,
        ConversationPage::conversations);
  }

  /// Lists only accepted conversations, or only requests.
  public Future<ConversationPage> conversations(
      InboxFilter only, int limit, @Nullable String after) {
    String query =
        SignedRequests.page(limit, after) + (only == InboxFilter.ALL ? "" : "&only=" + only);
    return requests
        .get("/conversations" + query, json -> ResponseReader.conversations(json, address()))
        .onSuccess(page ->
            page.conversations().stream()
                .filter(conversation -> conversation.kind() != ChatKind.DM)
                .forEach(group -> groups.learn(group.chat(), group.kind())));
  }

  @Override
  public Future<Receipt> markRead(Recipient with, long hlc) {
    Hash chat = with.chat(address());
    long position = requests.isDue(hlc) ? hlc : Hlc.of(requests.nowMs(), 0);
    JsonObject body = new JsonObject().put("position", Long.toString(position));
    return requests.write(
        "POST",
        with.path() + "/messages/read",
        signed -> ReadMark.of(chat, position, signed),
        body,
        (json, mark) -> ResponseReader.receipt(json, null, mark));
  }

  @Override
  public Future<Void> typing(Recipient chat) {
    return requests.signal(
        chat.path() + "/signal",
        signed ->
            chat instanceof Recipient.Peer peer
                ? Signal.dialog(peer.address(), signed)
                : Signal.group(chat.chat(address()), signed));
  }

  @Override
  public GroupClientImpl groups() {
    return groups;
  }

  /// Returns a client on the same connections whose [#groups] serve encryption, with locally stored
  /// ops.
  public ParleyClientImpl keeping(OpStore ops) {
    GroupMode encrypted = GroupMode.encrypted(requests, ops);
    return new ParleyClientImpl(vertx, procedures, requests, encrypted, joins, onStored);
  }

  /// Returns a client on the same connections that reports each sent message once a node has stored
  /// it.
  ///
  /// @param listener receives the message with its HLC timestamp before the send completes. It may
  ///   block, and must not throw.
  public ParleyClientImpl reportingTo(Consumer<Message> listener) {
    return new ParleyClientImpl(vertx, procedures, requests, mode, joins, listener);
  }

  @Override
  public ParleyClientImpl allowingManyJoins() {
    return new ParleyClientImpl(vertx, procedures, requests, mode, null, onStored);
  }

  @Override
  public Future<Receipt> renewGroup(Hash chat, Set<Address> without) {
    return groups
        .renew(chat, without)
        .compose(made ->
            send(
                    new Recipient.Group(chat),
                    new Content.Moved(made.chat()).toDraft(),
                    WriteConcern.COMMITTED)
                .map(made));
  }

  /// Publishes the user's identity in place of a known one, even if that was signed on a device
  /// whose clock is ahead.
  ///
  /// @param replacedTs the signed time of the known identity
  public Future<Receipt> putIdentity(Bytes blob, long replacedTs) {
    JsonObject body = new JsonObject().put("blob", RequestFields.base64(blob));
    return requests.write(
        "PUT",
        "/identity",
        replacedTs,
        signed -> Identity.of(blob, signed),
        body,
        (json, identity) -> ResponseReader.receipt(json, null, identity));
  }

  /// Gets and verifies a user's identity; empty if there is none.
  public Future<Optional<Identity>> identity(Address user) {
    return requests
        .get("/identity/" + user, json -> Optional.of(ResponseReader.identity(json, user)))
        .recover(failure ->
            isNotFound(failure)
                ? Future.succeededFuture(Optional.empty())
                : Future.failedFuture(failure));
  }

  /// Fetches and verifies the identities of users, in batches of 256. Omits users without one.
  public Future<Map<Address, Identity>> identities(Collection<Address> users) {
    return identities(users, Map.of());
  }

  /// Fetches identities conditionally: the node may omit those that the caller has cached.
  ///
  /// @param versions the versions of the cached identities
  public Future<Map<Address, Identity>> identities(
      Collection<Address> users, Map<Address, Identity.Version> versions) {
    List<Address> all = List.copyOf(new TreeSet<>(users));
    Map<Address, Identity> found = new TreeMap<>();
    Future<?> done = Future.succeededFuture();
    for (List<Address> some : Chunks.of(all, IDENTITIES_PER_REQUEST)) {
      done =
          done.compose(_ -> identityBatch(some, versions))
              .map(batch -> {
                batch.forEach(identity -> found.put(identity.author(), identity));
                return found;
              });
    }
    return done.map(found);
  }

  private Future<List<Identity>> identityBatch(
      List<Address> users, Map<Address, Identity.Version> versions) {
    if (users.size() == 1) {
      return identity(users.getFirst()).map(one -> one.stream().toList());
    }
    JsonArray addresses = new JsonArray();
    Map<Address, Identity.Version> known = new TreeMap<>();
    for (Address user : users) {
      Identity.Version version = versions.get(user);
      if (version != null) {
        known.put(user, version);
      } else {
        addresses.add(user.toString());
      }
    }
    return requests.query(
        "/identities",
        new JsonObject().put("addresses", addresses).put("known", RequestFields.versions(known)),
        json -> ResponseReader.identities(json, new TreeSet<>(users)));
  }

  @Override
  public ReadStream<LiveEvent> events() {
    return events(null);
  }

  @Override
  public ReadStream<LiveEvent> events(@Nullable String after) {
    return events(after, this::unlessUnauthorized);
  }

  /// Drops a message whose author may not write. One whose author cannot be checked is rejected.
  private Future<List<LiveEvent>> unlessUnauthorized(LiveEvent event) {
    if (!(event instanceof NewMessageImpl arrived)) {
      return Future.succeededFuture(List.of(event));
    }
    return authors
        .apply(List.of(arrived.message()))
        .map(allowed -> allowed.isEmpty() ? List.<LiveEvent>of() : List.of(event))
        .recover(failure -> {
          if (Retries.isTemporary(failure) || failure instanceof ClosedException) {
            return Future.failedFuture(failure);
          }
          String reason = "cannot check the author: " + failure.getMessage();
          return Future.succeededFuture(
              List.of(new RejectedImpl(event.cursor(), "message", reason)));
        });
  }

  /// Streams the events after a cursor, transformed by `mapper`.
  public <T> ReadStream<T> events(@Nullable String after, EventMapper<T> mapper) {
    if (vertx == null) {
      throw new UnsupportedOperationException("a blocking client has no events");
    }
    if (after != null && !LiveEventReader.isCursor(after)) {
      throw new MalformedException("cursor", "must be that of an event");
    }
    return new EventStream<>(vertx.getOrCreateContext(), requests, after, mapper);
  }

  /// Probes with a cheap signed read whether a node currently serves the user. Never fails.
  public Future<Boolean> isServed() {
    return requests.isServed();
  }

  /// A client on the same connections that signs with another key, such as that of a link.
  public ParleyClientImpl signedBy(SigningKey key) {
    return new ParleyClientImpl(
        vertx,
        procedures,
        requests.signedBy(key),
        GroupMode.plaintext(),
        new JoinBudget(),
        _ -> {});
  }

  /// Signs and sends requests that this class has no method for.
  public SignedRequests requests() {
    return requests;
  }

  /// The URLs of the nodes in the options.
  public List<URI> urls() {
    return requests.nodes().given();
  }

  @Override
  public long nowMs() {
    return requests.nowMs();
  }

  /// Runs work that would block an event loop.
  public <T> Future<T> compute(Callable<T> work) {
    return requests.compute(work);
  }

  /// Returns the executor for blocking, sequential client code.
  public Procedures procedures() {
    return procedures;
  }

  @Override
  public Future<Void> close() {
    procedures.close();
    return requests.close();
  }

  private Future<ChatKind> kindOf(Recipient to) {
    return to instanceof Recipient.Group group
        ? groups.kindOf(group.chat())
        : Future.succeededFuture(ChatKind.DM);
  }
}
