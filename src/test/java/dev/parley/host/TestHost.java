package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.node.cluster.TestMember.SECRET;

import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An application with a [ChatHost]. The Java client has no cookies, so each session is a path
/// prefix with a router of its own.
final class TestHost implements AutoCloseable {

  static final byte[] SECRET = new byte[32];

  final Vertx vertx = Vertx.vertx();
  final Parley node;
  final ChatHost host;
  private final Router router = Router.router(vertx);
  private final AtomicInteger prefixes = new AtomicInteger();
  private final int port;

  TestHost(Path data) {
    this(settings(data));
  }

  TestHost(JsonObject settings) {
    node = await(Parley.create(vertx, ParleyOptions.fromJson(settings)));
    host = await(ChatHost.create(vertx, node, SECRET, "Hill School"));
    port =
        await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();
  }

  static JsonObject settings(Path data) {
    return JsonObject.of(
        "data",
        data.toString(),
        "access",
        "private",
        "first_group",
        "",
        "http.port",
        0,
        "http.instances",
        1,
        "p2p.listen",
        JsonArray.of());
  }

  URI mount(Router guarded) {
    String prefix = "/chat" + prefixes.incrementAndGet();
    router.route(prefix + "/*").subRouter(guarded);
    return URI.create("http://127.0.0.1:" + port + prefix + "/");
  }

  /// Returns the URL of the chat in the session of a user, or with null in none.
  URI sessionOf(String id) {
    return mount(host.router(_ -> Future.succeededFuture(id), "/login"));
  }

  HostedAccount account(String id) {
    return new KeyDerivation(node.networkId(), SECRET).user(id);
  }

  ParleyClientImpl client(URI url, SigningKey key) {
    return ParleyClientImpl.create(vertx, ClientOptions.of(url, key));
  }

  /// Returns a client with a user's key in her own session.
  ParleyClientImpl client(String id) {
    return client(sessionOf(id), account(id).key());
  }

  /// Returns a new device of a user.
  ChatClientImpl device(String id) {
    return ChatClientImpl.of(client(id), storage(id));
  }

  /// Returns the storage of a new device of a user.
  ChatStorageImpl storage(String id) {
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    OwnKeys.supply(storage.keys(), account(id).secret().toArray());
    return storage;
  }

  ParleyClientImpl application() {
    return ((ChatClientImpl) host.chat()).encrypted().plain();
  }

  /// Returns the roles of a group's users, as the node reports them.
  Map<Address, Role> membersOf(Hash group) {
    return await(application().groups().members(group, 100, null)).members().stream()
        .filter(member -> !member.address().equals(host.chat().address()))
        .collect(Collectors.toMap(MemberPage.Member::address, MemberPage.Member::role));
  }

  /// Copies a data directory, and returns the copy.
  static Path copy(Path data, Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(data.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    return copy;
  }

  /// Admits users, each with her id as her name.
  void put(String... ids) {
    List.of(ids).forEach(id -> await(host.put(id, id)));
  }

  Hash group(Map<String, Role> members) {
    return await(host.group(UUID.randomUUID().toString(), "Class 5b", members)).chat();
  }

  /// Whether the node tells a user in her own session that she was removed.
  boolean isRemoved(String id) {
    return failure(client(id).conversations(1, null)) instanceof ApiException refusal
        && "removed".equals(refusal.problem().getString("reason"));
  }

  Recipient peer(String id) {
    return new Recipient.Peer(host.address(id));
  }

  /// Returns what a new device of a user reads in a chat.
  List<String> texts(String id, Recipient chat) {
    return await(device(id).messages(chat, MessageFilter.latest(200))).page().messages().stream()
        .map(ChatMessage::text)
        .toList();
  }

  @Override
  public void close() {
    await(node.close());
    await(vertx.close());
  }
}
