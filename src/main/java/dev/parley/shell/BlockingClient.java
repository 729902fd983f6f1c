package dev.parley.shell;

import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.ParleyClient;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.GroupCache;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A client for commands, which wait for each answer. */
public final class BlockingClient implements AutoCloseable {

  /** Null if the client runs without an event loop. */
  private final Vertx vertx;

  private final ParleyClient client;
  private final EncryptedClient encrypted;

  private BlockingClient(Vertx vertx, ParleyClient client, DeviceStore store, GroupCache groups) {
    this.vertx = vertx;
    this.encrypted = EncryptedClient.of(client, store, groups);
    this.client = encrypted.plain();
  }

  /** A client without a user, for requests without a signature. */
  public static BlockingClient anonymous(URI node) {
    return open(
        ClientOptions.of(node, SigningKey.random()), DeviceStore.inMemory(), GroupCache.NONE);
  }

  public static BlockingClient open(ClientOptions options, DeviceStore store, GroupCache groups) {
    Vertx vertx = Await.vertx();
    return new BlockingClient(vertx, ParleyClient.create(vertx, options), store, groups);
  }

  /** A client without an event loop, for a command that sends a few requests and exits. */
  public static BlockingClient blocking(
      ClientOptions options, DeviceStore store, GroupCache groups) {
    return new BlockingClient(null, ParleyClient.blocking(options), store, groups);
  }

  /** The same for a command that does not chat, and so stores nothing. */
  public static BlockingClient blocking(ClientOptions options) {
    return blocking(options, DeviceStore.inMemory(), GroupCache.NONE);
  }

  public Vertx vertx() {
    return vertx;
  }

  public ParleyClient client() {
    return client;
  }

  /** The same client with encryption. */
  public EncryptedClient encrypted() {
    return encrypted;
  }

  /** Decrypts the message of an event; empty if its author may not write in the group. */
  public Optional<ReadMessage> open(NewMessage arrived) {
    return await(encrypted.open(arrived.chat(), List.of(arrived.message()))).stream().findFirst();
  }

  /** The names of the users who have one. */
  public Map<Address, String> names(Collection<Address> users) {
    return await(encrypted.names(users));
  }

  /** The events after a cursor, or from now on if it is null. */
  public BlockingEvents events(String after) {
    return new BlockingEvents(client.events(after));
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
