package dev.parley.host;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Preview;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.e2ee.OwnKeys;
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
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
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
import org.jspecify.annotations.Nullable;

/// Gives the users of an application a chat by its own login. Thread-safe; no method blocks.
///
/// ```
/// ChatHost host = ChatHost.create(vertx, node, secret, "Hill School").await();
/// router.route("/chat/*").subRouter(
///     host.router(context -> Future.succeededFuture(logins.userOf(context)), "/login"));
/// host.put("4711", "Anna Smith").await();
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

  private final Vertx vertx;
  private final Parley node;
  private final Hash network;
  private final String name;
  private final KeyDerivation keys;
  private final Procedures procedures;
  private final ChatClientImpl application;
  private final Roster roster;
  private final Accounts accounts;
  private final GroupMembers groups;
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
    NodeOptions options = optionsOf(node);
    URI url = URI.create(UrlFile.localUrl(options.http().host(), node.httpPort()));
    ParleyClientImpl client =
        ParleyClientImpl.create(
            vertx, ClientOptions.of(url, own.key()).withClock(options.clock()).withRetry(RETRY));
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    OwnKeys.supply(storage.keys(), own.secret().toArray());
    this.procedures = client.procedures();
    this.application = ChatClientImpl.of(client, storage);
    this.roster = new Roster(vertx, Addresses.of(node.peerId()), client);
    this.accounts = new Accounts(client, network, keys, roster);
    this.groups = new GroupMembers(application, keys, roster);
    this.unread = new UnreadCounter(client, roster);
    this.accountChanges = new SerialExecutor(vertx, procedures);
    this.groupChanges = new SerialExecutor(vertx, procedures);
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
    return router(userId, loginUrl, STREAM_LIFETIME);
  }

  Router router(
      Function<RoutingContext, Future<@Nullable String>> userId,
      String loginUrl,
      Duration streamLifetime) {
    Sessions sessions = new Sessions(requireNonNull(userId, "userId"), keys);
    JsonObject description =
        JsonObject.of(
            "network", network.toHex(),
            "application",
                JsonObject.of("name", name, "address", application.address().toString()));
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

  /// Makes exactly these users the members of a group or channel that [#chat] has created. New
  /// members can read its earlier messages, unless it was created without history. Removed users
  /// are skipped. The call is idempotent.
  ///
  /// @param members [Role#MEMBER] or [Role#ADMIN] by id. A group's admins moderate it.
  /// @return fails with a [RefusedException] whose reason is `NOT_FOUND` if an id was never [#put];
  ///   all other changes are made then
  public Future<Void> setMembers(Hash group, Map<String, Role> members) {
    Map<String, Role> copy = new LinkedHashMap<>(members);
    return groupChanges.run(() -> {
      if (group.equals(network)) {
        throw new IllegalArgumentException("the network is not a group: use put and remove");
      }
      if (!copy.values().stream().allMatch(role -> role == Role.MEMBER || role == Role.ADMIN)) {
        throw new IllegalArgumentException("a role in a group must be MEMBER or ADMIN");
      }
      groups.set(group, copy);
    });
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

  /// Returns the application's own account, which creates groups and posts notices. Its storage is
  /// in memory. It closes with Vert.x; closing it earlier also ends this host.
  public ChatClient chat() {
    return application;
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
