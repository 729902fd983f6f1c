package dev.parley.client.chat;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.http.NodeList;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Discovers and persists the network's other nodes, so that the client can fail over even if its
/// own node is down at startup. A key may be used in several networks, so there is one list for
/// each configured node. The tokens of the latest writes are persisted too, which gives the next
/// CLI command read-your-writes consistency at any node.
final class KnownNodes {

  /// The maximum number of configured nodes for which a failover list is stored.
  private static final int MAX_LISTS = 16;

  private static final long REFRESH_MS = Duration.ofHours(1).toMillis();
  private static final long RETRY_MS = Duration.ofSeconds(10).toMillis();
  private static final String WRITTEN = "written";
  private static final JacksonCodec JSON = new JacksonCodec();

  private final ParleyClientImpl client;
  private final DeviceStore store;
  private final NodeList nodes;
  private final String home;
  private final AtomicLong queriedMs = new AtomicLong();

  /// The number of pending [#refresh] calls, which are coalesced into one request.
  private final AtomicInteger wanted = new AtomicInteger();

  /// The write tokens that were last persisted.
  private volatile String savedTokens = "";

  private KnownNodes(ParleyClientImpl client, DeviceStore store) {
    this.client = client;
    this.store = store;
    this.nodes = client.requests().nodes();
    this.home = nodes.given().getFirst().toString();
  }

  /// Loads the stored failover nodes into a client. They are refreshed hourly while it is in use,
  /// and when its event stream reports a change.
  static KnownNodes keep(ParleyClientImpl client, DeviceStore store) {
    KnownNodes known = new KnownNodes(client, store);
    Future<?> loaded = client.compute(known::load).onFailure(KnownNodes::log).otherwiseEmpty();
    known.nodes.keepUpToDate(
        loaded,
        () -> loaded.onSuccess(_ -> known.refreshIfDue()),
        () -> loaded.onSuccess(_ -> known.refresh()));
    return known;
  }

  /// Stores the tokens of the latest writes, if there are new ones. Never fails.
  Future<?> saveWrites() {
    String tokens = client.requests().writeTokens();
    if (tokens.isEmpty() || tokens.equals(savedTokens)) {
      return Future.succeededFuture();
    }
    JsonObject written = JsonObject.of("home", home, "saved", client.nowMs(), "tokens", tokens);
    return client
        .compute(() -> store.update(old -> encode(parse(old).put(WRITTEN, written))))
        .onFailure(KnownNodes::log)
        .otherwiseEmpty();
  }

  private @Nullable Void load() {
    JsonObject all = parse(store.read());
    JsonObject written = all.getJsonObject(WRITTEN);
    if (written != null && home.equals(written.getString("home"))) {
      savedTokens = written.getString("tokens");
      client.requests().restoreWriteTokens(savedTokens, written.getLong("saved"));
    }
    JsonObject list = all.getJsonObject(home);
    if (list != null) {
      Map<URI, NodeId> stored = new LinkedHashMap<>();
      JsonObject ids = list.getJsonObject("nodes");
      ids.fieldNames()
          .forEach(url -> stored.put(URI.create(url), NodeId.parse(ids.getString(url))));
      nodes.learn(stored);
      queriedMs.set(list.getLong("asked"));
    }
    return null;
  }

  private void refreshIfDue() {
    long now = client.nowMs();
    long asked = queriedMs.get();
    if (Math.abs(now - asked) >= REFRESH_MS && queriedMs.compareAndSet(asked, now)) {
      refresh();
    }
  }

  /// Refreshes the node list. Requests are serialized, so that a stale response never overwrites a
  /// newer one.
  private void refresh() {
    if (wanted.getAndIncrement() == 0) {
      ask();
    }
  }

  private void ask() {
    int served = wanted.get();
    long now = client.nowMs();
    queriedMs.set(now);
    NetworkClient.of(client)
        .fallbacks()
        .onSuccess(nodes::learn)
        .compose(found -> client.compute(() -> store.update(old -> with(old, found, now))))
        // Retries early: a new user is refused until the join, and would otherwise have no failover
        // node for an hour.
        .onFailure(_ -> queriedMs.compareAndSet(now, now - REFRESH_MS + RETRY_MS))
        .onFailure(KnownNodes::log)
        .onComplete(_ -> {
          if (wanted.addAndGet(-served) > 0) {
            ask();
          }
        });
  }

  private Bytes with(Bytes stored, Map<URI, NodeId> found, long now) {
    JsonObject ids = new JsonObject();
    found.forEach((url, id) -> ids.put(url.toString(), id.toString()));
    JsonObject lists = parse(stored);
    lists.remove(home);
    if (lists.size() >= MAX_LISTS) {
      lists.remove(lists.fieldNames().iterator().next());
    }
    lists.put(home, new JsonObject().put("asked", now).put("nodes", ids));
    return encode(lists);
  }

  private static Bytes encode(JsonObject all) {
    return Bytes.of(JSON.toString(all).getBytes(StandardCharsets.UTF_8));
  }

  private static JsonObject parse(Bytes stored) {
    return stored.isEmpty()
        ? new JsonObject()
        : (JsonObject) JSON.fromString(new String(stored.view(), StandardCharsets.UTF_8));
  }

  private static void log(Throwable failure) {
    LoggerFactory.getLogger(ChatClient.class)
        .debug("The list of nodes was not updated: {}", failure.toString());
  }
}
