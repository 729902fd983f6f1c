package dev.parley.shell;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.Collection;
import java.util.Map;

/** A client for commands, which wait for each answer. */
public final class BlockingClient implements AutoCloseable {

  /** Null if the client runs without an event loop. */
  private final Vertx vertx;

  private final ParleyClient client;
  private final ChatClient chat;

  private BlockingClient(Vertx vertx, ParleyClient client, ChatStorage storage) {
    this.vertx = vertx;
    this.chat = ChatClient.of(client, storage);
    this.client = chat.encrypted().plain();
  }

  /** A client without a user, for requests without a signature. */
  public static BlockingClient anonymous(URI node) {
    return open(ClientOptions.of(node, SigningKey.random()), ChatStorage.inMemory());
  }

  public static BlockingClient open(ClientOptions options, ChatStorage storage) {
    Vertx vertx = Await.vertx();
    return new BlockingClient(vertx, ParleyClient.create(vertx, options), storage);
  }

  /** A client without an event loop, for a command that sends a few requests and exits. */
  public static BlockingClient blocking(ClientOptions options, ChatStorage storage) {
    return new BlockingClient(null, ParleyClient.blocking(options), storage);
  }

  /** The same for a command that does not chat, and so stores nothing. */
  public static BlockingClient blocking(ClientOptions options) {
    return blocking(options, ChatStorage.inMemory());
  }

  public Vertx vertx() {
    return vertx;
  }

  public ParleyClient client() {
    return client;
  }

  /** Asks the node whether it serves only the members of a private network. */
  public boolean isPrivate() {
    return Access.PRIVATE.toString().equals(await(client.status()).getValue("access"));
  }

  /** The same client for chatting. */
  public ChatClient chat() {
    return chat;
  }

  /** The same client with encryption. */
  public EncryptedClient encrypted() {
    return chat.encrypted();
  }

  /** The names of the users who have one and are not blocked. */
  public Map<Address, String> names(Collection<Address> users) {
    return await(chat.names(users));
  }

  /** The events after a cursor, or from now on if it is null. */
  public BlockingEvents events(String after) {
    return new BlockingEvents(chat.events(after));
  }

  public <T> T await(Future<T> answer) {
    return Await.await(answer);
  }

  @Override
  public void close() {
    await(client.close());
    // Not chained to the line above: that future completes on an event loop that is closed here.
    if (vertx != null) {
      await(vertx.close());
    }
  }
}
