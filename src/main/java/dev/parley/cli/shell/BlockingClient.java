package dev.parley.cli.shell;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.NameResolver;
import dev.parley.client.chat.Names;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.http.NodeList;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A synchronous facade of the client for CLI commands, which wait for each response.
public final class BlockingClient implements AutoCloseable {

  /// The Vert.x instance, unless the client runs without an event loop.
  private final @Nullable Vertx vertx;

  private final ParleyClientImpl client;
  private final EncryptedClient encrypted;

  /// The chat client, which only commands that chat have.
  private final @Nullable ChatClientImpl chat;

  private @Nullable PrintWriter err;

  private BlockingClient(
      @Nullable Vertx vertx, ParleyClientImpl client, @Nullable ChatStorage storage) {
    this.vertx = vertx;
    this.chat = storage == null ? null : ChatClientImpl.of(client, storage);
    this.encrypted =
        chat == null ? EncryptedClient.of(client, DeviceStore.inMemory()) : chat.encrypted();
    this.client = encrypted.plain();
  }

  /// A client without a user, for requests without a signature.
  public static BlockingClient anonymous(URI node) {
    return open(ClientOptions.of(node, SigningKey.random()), null);
  }

  public static BlockingClient open(ClientOptions options, @Nullable ChatStorage storage) {
    Vertx vertx = Await.vertx();
    return new BlockingClient(vertx, ParleyClientImpl.create(vertx, options), storage);
  }

  /// A client without an event loop, for a command that sends a few requests and exits.
  public static BlockingClient blocking(ClientOptions options, @Nullable ChatStorage storage) {
    return new BlockingClient(null, ParleyClientImpl.blocking(options), storage);
  }

  /// Opens a blocking client without local storage or node discovery, for commands that do not
  /// chat.
  public static BlockingClient blocking(ClientOptions options) {
    return blocking(options, null);
  }

  /// Enables a notice on close if the client has failed over to a discovered node, or has requested
  /// keys.
  public BlockingClient reportingTo(PrintWriter err) {
    this.err = err;
    return this;
  }

  public Vertx vertx() {
    return requireNonNull(vertx);
  }

  public ParleyClientImpl client() {
    return client;
  }

  /// Asks the node whether it serves only the members of a private network.
  public boolean isPrivate() {
    return Access.PRIVATE.toString().equals(await(client.status()).getValue("access"));
  }

  public ChatClientImpl chat() {
    return requireNonNull(chat);
  }

  /// Finds the users and groups that the arguments of a command name.
  public NameResolver resolve() {
    return new NameResolver(chat());
  }

  public EncryptedClient encrypted() {
    return encrypted;
  }

  /// The nicknames or names of the users who have one and are not blocked. Only for showing: bots
  /// are marked, and a name that imitates the mark is left out.
  public Map<Address, String> names(Collection<Address> users) {
    Map<Address, String> names =
        new TreeMap<>(await(chat == null ? encrypted.names(users) : chat.names(users)));
    names.values().removeIf(Names::imitatesBot);
    Map<Address, String> nicknames = chat == null ? Map.of() : settings().nicknames();
    if (!nicknames.isEmpty()) {
      nicknames.keySet().retainAll(Set.copyOf(users));
      nicknames.keySet().removeAll(await(chat().blocked()));
      names.putAll(nicknames);
    }
    Set<Address> bots = await(encrypted.knownBots(names.keySet()));
    names.replaceAll((user, name) -> bots.contains(user) ? name + Names.BOT : name);
    return names;
  }

  /// Returns the local copy of the settings shared between the user's devices.
  public SharedSettings settings() {
    return await(chat().devices().settings());
  }

  /// Syncs the shared settings with the user's other devices, ignoring failures.
  public void sync() {
    await(chat().devices().sync().otherwiseEmpty());
  }

  /// Syncs the shared settings if there are unsent changes, or the last check was hours ago.
  public void syncIfDue() {
    await(chat().devices().syncIfDue());
  }

  /// The events after a cursor, or from now on if it is null.
  public BlockingEvents events(@Nullable String after) {
    return new BlockingEvents(chat().events(after));
  }

  public <T> T await(Future<T> answer) {
    return Await.await(answer);
  }

  @Override
  public void close() {
    if (chat != null) {
      await(chat.runHousekeepingIfDue());
    }
    if (err != null) {
      for (Recipient waiting : await(encrypted().flushKeyExchange())) {
        err.println(
            "Asked for missing keys in "
                + waiting
                + ". Read it again after another member has been online.");
      }
      err.flush();
    }
    NodeList nodes = client.requests().nodes();
    if (err != null && nodes.isAtLearnedNode()) {
      err.println(
          nodes.given().getFirst() + " does not respond. Using " + nodes.current() + " instead.");
      err.flush();
    }
    await(chat == null ? client.close() : chat.close());
    // Closes Vert.x separately, since a chained future would complete on the closed event loop.
    if (vertx != null) {
      await(vertx.close());
    }
  }
}
