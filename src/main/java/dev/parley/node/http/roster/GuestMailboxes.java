package dev.parley.node.http.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.node.pool.Pool;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The mailboxes in which two devices of a member meet to transfer the keys. Their messages are
/// signed by throwaway keys, so they stay in memory and never reach the store. The HTTP servers of
/// a cluster and the nodes of a pool each have a copy. Thread-safe.
public final class GuestMailboxes {

  /// A mailbox's lifetime: five minutes for the device-linking code, plus time to fetch the
  /// response.
  static final long LIFETIME_MS = 6 * 60_000;

  private static final int MAX_MAILBOXES = 1_000;
  private static final int MAX_MAILBOXES_PER_MEMBER = 3;
  static final int MAX_MESSAGES = 10;
  private static final int MAX_MAILBOX_BYTES = 16 * 1024;

  private record Mailbox(Address member, long expires, List<Message> messages) {}

  /// The mailboxes by rendezvous address, oldest first.
  private final Map<Address, Mailbox> mailboxes = new LinkedHashMap<>();

  private final String process = UUID.randomUUID().toString();
  private final Vertx vertx;
  private final String busAddress;
  private final Pool pool;
  private final InstantSource clock;

  public GuestMailboxes(Vertx vertx, String busAddress, Pool pool, InstantSource clock) {
    this.vertx = vertx;
    this.busAddress = busAddress;
    this.clock = clock;
    this.pool = pool;
    pool.serve(Pool.Topic.MAILBOX, this::merge, () -> addresses().forEach(this::share));
  }

  /// Subscribes to the mailbox changes of the cluster's other processes.
  Future<Void> listen() {
    return vertx
        .eventBus()
        .<JsonObject>consumer(busAddress, sent -> copy(sent.body()))
        .completion();
  }

  /// Opens a mailbox, which may replace the member's oldest. False if the node has too many.
  boolean open(Address address, Address member) {
    boolean isOpen = put(address, member, clock.millis() + LIFETIME_MS);
    if (isOpen) {
      publish(address, new JsonObject().put("member", member.toString()));
    }
    return isOpen;
  }

  /// Adds a message to a mailbox. False if that is full or closed.
  boolean add(Address address, Message message) {
    boolean isAdded = put(address, message);
    if (isAdded) {
      publish(address, new JsonObject().put("message", RecordCodec.encode(message)));
    }
    return isAdded;
  }

  /// The messages of a mailbox, the oldest first.
  synchronized @Nullable List<Message> messages(Address address) {
    Mailbox mailbox = mailboxes.get(address);
    return mailbox == null || mailbox.expires() <= clock.millis()
        ? null
        : List.copyOf(mailbox.messages());
  }

  synchronized void removeExpired() {
    long now = clock.millis();
    mailboxes.values().removeIf(mailbox -> mailbox.expires() <= now);
  }

  /// Sends a mailbox to the other nodes of the pool. Completes when they have it.
  synchronized Future<?> share(Address address) {
    Mailbox mailbox = mailboxes.get(address);
    if (mailbox == null || pool == Pool.NONE) {
      return Future.succeededFuture();
    }
    JsonArray messages = new JsonArray();
    mailbox.messages().forEach(message -> messages.add(RecordCodec.encode(message)));
    return pool.broadcast(
        Pool.Topic.MAILBOX,
        new JsonObject()
            .put("address", address.toString())
            .put("member", mailbox.member().toString())
            .put("expires", mailbox.expires())
            .put("messages", messages));
  }

  private synchronized List<Address> addresses() {
    return List.copyOf(mailboxes.keySet());
  }

  private JsonObject merge(JsonObject mailbox) {
    Address address = Address.parse(mailbox.getString("address"));
    put(address, Address.parse(mailbox.getString("member")), mailbox.getLong("expires"));
    JsonArray messages = mailbox.getJsonArray("messages");
    for (int i = 0; i < messages.size(); i++) {
      put(address, (Message) RecordCodec.decode(Domain.MESSAGES, messages.getBinary(i)));
    }
    return new JsonObject();
  }

  private synchronized boolean put(Address address, Address member, long expires) {
    removeExpired();
    if (mailboxes.containsKey(address)) {
      return true;
    }
    List<Address> own =
        mailboxes.keySet().stream()
            .filter(other -> requireNonNull(mailboxes.get(other)).member().equals(member))
            .toList();
    if (own.size() >= MAX_MAILBOXES_PER_MEMBER) {
      mailboxes.remove(own.getFirst());
    }
    if (mailboxes.size() >= MAX_MAILBOXES) {
      return false;
    }
    mailboxes.put(address, new Mailbox(member, expires, new ArrayList<>()));
    return true;
  }

  private synchronized boolean put(Address address, Message message) {
    List<Message> held = messages(address);
    if (held == null) {
      return false;
    }
    if (held.stream().anyMatch(other -> other.key().equals(message.key()))) {
      return true;
    }
    int bytes = message.contentBytes() + held.stream().mapToInt(Message::contentBytes).sum();
    return held.size() < MAX_MESSAGES
        && bytes <= MAX_MAILBOX_BYTES
        && requireNonNull(mailboxes.get(address)).messages().add(message);
  }

  private void publish(Address address, JsonObject change) {
    change.put("process", process).put("address", address.toString());
    vertx.eventBus().publish(busAddress, change);
  }

  private void copy(JsonObject change) {
    if (process.equals(change.getString("process"))) {
      return;
    }
    Address address = Address.parse(change.getString("address"));
    if (change.containsKey("member")) {
      put(address, Address.parse(change.getString("member")), clock.millis() + LIFETIME_MS);
    } else {
      put(address, (Message) RecordCodec.decode(Domain.MESSAGES, change.getBinary("message")));
    }
  }
}
