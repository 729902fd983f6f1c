package dev.parley.host;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Preview;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.node.Parley;
import dev.parley.node.ParleyInternals;
import dev.parley.node.bus.Addresses;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.UrlFile;
import dev.parley.node.http.server.LocalMachine;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Adds chat to an application, whose login also logs its users in to the chat. Thread-safe; no
/// method blocks.
///
/// ```
/// ChatHost host = ChatHost.create(vertx, node, secret, "Hill School").await();
/// router.route("/chat/*").subRouter(
///     host.router(context -> Future.succeededFuture(logins.userOf(context)), "/login"));
/// host.put("4711", "Anna Smith").await();
/// host.group("class-5b", "Class 5b", Map.of("4711", Role.MEMBER)).await();
/// ```
///
/// All keys derive from one secret, so **the application can read every chat, and write as any
/// user**. A key works only together with its user's session, and the browser's database is
/// encrypted with a key that only the session yields. This class stores nothing.
///
/// A user's id is any string that is permanent and never reused, such as a primary key.
@Preview
public final class ChatHost {

  private static final Duration STREAM_LIFETIME = Duration.ofMinutes(5);
  private static final Duration RETRY = Duration.ofSeconds(30);

  /// Browsers read two slashes, or a slash and a backslash, as the start of another host's URL.
  private static final Pattern ABSOLUTE_PATH = Pattern.compile("/[^/\\\\\\s]\\S*");

  private final Vertx vertx;
  private final Parley node;
  private final Hash network;
  private final String name;
  private final KeyDerivation keys;
  private final Procedures procedures;
  private final ChatClientImpl application;
  private final GroupCache verifiedOps;
  private final Roster roster;
  private final Accounts accounts;
  private final Groups groups;
  private final UnreadCounter unread;
  private final SerialExecutor accountChanges;
  private final SerialExecutor groupChanges;

  private ChatHost(Vertx vertx, Parley node, byte[] secret, String name) {
    this.vertx = vertx;
    this.node = node;
    this.network = requireNonNull(node.networkId());
    this.name = name;
    this.keys = new KeyDerivation(network, secret);
    HostedAccount own = keys.application();
    ParleyClientImpl client = connect(own);
    this.procedures = client.procedures();
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    OwnKeys.supply(storage.keys(), own.secret().toArray());
    this.application = ChatClientImpl.of(client, storage);
    this.verifiedOps = storage.groups();
    this.roster = new Roster(vertx, Addresses.of(node.peerId()), client);
    this.accounts = new Accounts(client, network, keys, roster);
    this.groups =
        new Groups(
            application,
            new RequestSigner(own.key(), SigningString.PLAIN, node.peerId()),
            keys,
            roster);
    this.unread = new UnreadCounter(client, roster);
    this.accountChanges = new SerialExecutor(vertx, procedures);
    this.groupChanges = new SerialExecutor(vertx, procedures);
  }

  /// Returns a client of the node's own port, where a key needs no session.
  private ParleyClientImpl connect(HostedAccount account) {
    NodeOptions options = optionsOf(node);
    URI url = URI.create(UrlFile.localUrl(options.http().host(), node.httpPort()));
    return ParleyClientImpl.create(
        vertx, ClientOptions.of(url, account.key()).withClock(options.clock()).withRetry(RETRY));
  }

  /// Connects to a node of this process. At the first start, the application's own account becomes
  /// the admin of the node's network.
  ///
  /// @param node a private node whose own HTTP port is on loopback, such as with the settings
  ///   `{"access": "private", "http.port": 0}`
  /// @param secret 32 random bytes, the same at each start and at each instance. Whoever has them
  ///   can read and write everything, and they cannot be changed.
  /// @param name the application's name, which users see for its account and for the chat
  /// @return fails with [IllegalArgumentException] for an invalid secret or name, and with
  ///   [IllegalStateException] for an unsuitable node, or a network that belongs to another secret
  public static Future<ChatHost> create(Vertx vertx, Parley node, byte[] secret, String name) {
    Callable<ChatHost> construct =
        () -> {
          requireValid(secret, name);
          requireGuardable(node);
          return new ChatHost(vertx, node, secret, DisplayName.of(name));
        };
    // The constructor writes to the client's storage, which no event loop may do.
    return vertx.executeBlocking(construct, false).compose(ChatHost::start);
  }

  private static void requireValid(byte[] secret, String name) {
    if (secret.length != KeyDerivation.SECRET_BYTES) {
      throw new IllegalArgumentException(
          "the secret must be 32 random bytes, not "
              + secret.length
              + ". Make one with `openssl rand -hex 32`, and read it with HexFormat.of().parseHex");
    }
    if (DisplayName.of(name).isEmpty()) {
      throw new IllegalArgumentException("the application's name must not be empty");
    }
  }

  /// Requires that other machines reach the node's API only through the guarded router.
  private static void requireGuardable(Parley node) {
    if (node.access() != Access.PRIVATE) {
      throw new IllegalStateException(
          "the node is " + node.access() + ", so any key works there. Set \"access\": \"private\"");
    }
    if (node.httpPort() < 0) {
      throw new IllegalStateException(
          "the application's account needs the node's own HTTP port, which is closed. Leave"
              + " \"http.listen\" on, and set \"http.port\": 0 for a free port on loopback");
    }
    if (!LocalMachine.isHost(optionsOf(node).http().host()) || node.httpsPort() >= 0) {
      throw new IllegalStateException(
          "other machines can reach the node's own port, where keys work without a session. Set"
              + " \"http.host\": \"127.0.0.1\" and no \"domain\", and let your server terminate TLS");
    }
  }

  private static NodeOptions optionsOf(Parley node) {
    return ParleyInternals.partsOf(node).options();
  }

  private Future<ChatHost> start() {
    return procedures
        .call(() -> {
          accounts.setUpApplication(name, node.firstLink());
          await(application.publishKey());
          return this;
        })
        .recover(failure -> application.close().transform(_ -> Future.failedFuture(failure)));
  }

  /// Returns a new router with the web client and the node's API, to mount after the application's
  /// session handler. Mount it instead of [Parley#router], which would bypass the login, and put no
  /// authentication handler in front of it.
  ///
  /// @param userId returns the id of the logged-in user, or null if there is none. It is called on
  ///   an event loop, for each signed request. It must look the request's cookie up in a record of
  ///   the application, and not rely on the session, which a request in flight can restore after a
  ///   logout. A future that fails, or takes ten seconds, counts as an outage and not as a logout.
  /// @param loginUrl where the browser is sent without a session, such as `/login`
  public Router router(Function<RoutingContext, Future<@Nullable String>> userId, String loginUrl) {
    return router(userId, loginUrl, null, STREAM_LIFETIME);
  }

  /// Like [#router(Function, String)], with a web client that also loads a style sheet of the
  /// application. The style sheet can set the variables `--parley-accent`, `--parley-accent-dark`,
  /// `--parley-font`, `--parley-logo` and `--parley-logo-dark` on `:root`.
  ///
  /// @param styleSheet an absolute path on the application's origin, such as `/static/chat.css`
  /// @throws IllegalArgumentException if `styleSheet` is not such a path
  public Router router(
      Function<RoutingContext, Future<@Nullable String>> userId,
      String loginUrl,
      String styleSheet) {
    if (!ABSOLUTE_PATH.matcher(styleSheet).matches()) {
      throw new IllegalArgumentException(
          "the style sheet must be a path such as /static/chat.css, not " + styleSheet);
    }
    return router(userId, loginUrl, styleSheet, STREAM_LIFETIME);
  }

  Router router(
      Function<RoutingContext, Future<@Nullable String>> userId,
      String loginUrl,
      @Nullable String styleSheet,
      Duration streamLifetime) {
    Sessions sessions = new Sessions(requireNonNull(userId, "userId"), keys);
    JsonObject description =
        JsonObject.of(
            "network", network.toHex(),
            "application", JsonObject.of("name", name, "address", application.address().toString()),
            "style_sheet", styleSheet);
    RecordPolicy policy = new RecordPolicy(roster, network, application.address());
    SessionGuard guard = new SessionGuard(sessions, roster, policy, streamLifetime);
    return new HostRouter(sessions, description, requireNonNull(loginUrl, "loginUrl"))
        .around(vertx, node.router(), guard);
  }

  /// Admits a user, and publishes her name and encryption key, so that others can add her and write
  /// to her before her first visit. The call is idempotent: make it at registration, after a rename
  /// and at each login.
  ///
  /// @param name is cut to 64 bytes of UTF-8, and loses its invisible characters
  /// @return her address. Fails with a [RefusedException] whose reason is `NOT_ALLOWED` for an id
  ///   that was removed, since a new user would inherit the old one's dialogs.
  public Future<Address> put(String id, String name) {
    return accountChanges.call(
        () -> accounts.put(id, DisplayName.of(requireNonNull(name, "name"))));
  }

  /// Removes a user for good. The call is idempotent.
  ///
  /// @param erase whether the nodes also delete her messages, files and name. That is still
  ///   possible after an earlier removal.
  /// @return fails with a [RefusedException] whose reason is `NOT_FOUND` for an id that was never
  ///   [#put]
  public Future<Void> remove(String id, boolean erase) {
    return accountChanges.run(() -> accounts.remove(id, erase));
  }

  /// Creates or updates the group with a key, so that it has this title and exactly these members.
  /// New members can read its earlier messages. Removed users are skipped. The call is idempotent,
  /// and writes nothing if nothing has changed.
  ///
  /// @param key the application's permanent name for the group, such as `ticket-4711`
  /// @param title is cut to 256 bytes of UTF-8, and loses its invisible characters
  /// @param members [Role#MEMBER] or [Role#ADMIN] by id. A group's admins moderate it.
  /// @return the same as [#group(String)]. Fails with a [RefusedException] whose reason is
  ///   `NOT_FOUND` if an id was never [#put]; all other changes are made then.
  public Future<Recipient.Group> group(String key, String title, Map<String, Role> members) {
    return upsert(ChatKind.GROUP, key, title, members);
  }

  /// Returns the group with a key, whether or not it exists yet. This only computes its id.
  public Recipient.Group group(String key) {
    return new Recipient.Group(groups.idOf(ChatKind.GROUP, key));
  }

  /// Like [#group(String, String, Map)], for a channel, in which only admins post. A channel and a
  /// group with the same key are different chats.
  public Future<Recipient.Group> channel(String key, String title, Map<String, Role> members) {
    return upsert(ChatKind.CHANNEL, key, title, members);
  }

  /// Returns the channel with a key, whether or not it exists yet. This only computes its id.
  public Recipient.Group channel(String key) {
    return new Recipient.Group(groups.idOf(ChatKind.CHANNEL, key));
  }

  private Future<Recipient.Group> upsert(
      ChatKind kind, String key, String title, Map<String, Role> members) {
    Map<String, Role> copy = new LinkedHashMap<>(members);
    return groupChanges.call(() -> {
      if (!copy.values().stream().allMatch(role -> role == Role.MEMBER || role == Role.ADMIN)) {
        throw new IllegalArgumentException("a role in a group must be MEMBER or ADMIN");
      }
      String fitted = DisplayName.ofGroup(requireNonNull(title, "title"));
      return new Recipient.Group(groups.upsert(kind, key, fitted, copy));
    });
  }

  /// Returns the URL of a view that shows only one chat, for the `src` of a frame. The view is not
  /// an access control: its user can still open the whole web client.
  ///
  /// @param page the URL at which [#router] is mounted, such as `/chat/`
  /// @param chat a group, or the user whose dialog the view shows
  public URI view(URI page, Recipient chat) {
    return page.resolve("#view=" + chat);
  }

  /// Counts the unread messages in a user's 200 most recent chats, for a badge in the application's
  /// navigation. Muted chats and blocked people do not count. The result is 0 for an unknown or
  /// removed user.
  public Future<Integer> unread(String id) {
    return procedures.call(() -> unread.count(keys.user(id)));
  }

  /// Returns a user's address, by which [#chat] and links name her.
  public Address address(String id) {
    return keys.user(id).address();
  }

  /// Returns the application's own account, which posts notices in its groups. Its storage is in
  /// memory. It closes with Vert.x; closing it earlier also ends this host.
  public ChatClient chat() {
    return application;
  }

  /// Returns a new client that reads and writes as a user, and that the caller must close. It needs
  /// no session, and is not subject to the checks of [#router]. Reading writes no record, and so
  /// marks nothing as read.
  ///
  /// @return fails with a [RefusedException] whose reason is `NOT_FOUND` for an id that was never
  ///   [#put], and `NOT_ALLOWED` for one that was removed
  public Future<ChatClient> chatAs(String id) {
    return procedures.call(() -> {
      HostedAccount user = accounts.require(id);
      ChatStorageImpl storage = ChatStorageImpl.inMemory();
      OwnKeys.recover(storage.keys(), user.secret().toArray());
      // Verifying the whole roster again would take most of a short-lived client's time.
      await(application.encrypted().keyChanges());
      verifiedOps.copyRosterTo(storage.groups());
      ChatClientImpl client = ChatClientImpl.passive(connect(user), storage);
      // The settings say whom the user has blocked, and which chats she has deleted.
      return await(
          client
              .devices()
              .sync()
              .<ChatClient>map(client)
              .recover(failure -> client.close().transform(_ -> Future.failedFuture(failure))));
    });
  }

  /// Creates a link by which the node of one more instance can join within a day. Give its URL to
  /// that node as the setting `join`. The link names `http.url`, or else this node's port on
  /// loopback.
  public Future<JoinLink> inviteNode() {
    URI url = optionsOf(node).membership().url();
    return application
        .links()
        .forNode(LinkOptions.NODE)
        .map(created -> url == null ? created.link() : JoinLinks.at(url, created.link()));
  }
}
