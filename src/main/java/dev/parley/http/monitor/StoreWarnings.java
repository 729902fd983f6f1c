package dev.parley.http.monitor;

import dev.parley.bus.NetworkState;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.StoreStats;
import dev.parley.bus.Warning;
import dev.parley.protocol.JsonWriter;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Caches the store's warnings for {@code GET /node}, which everybody may call. For one context. */
public final class StoreWarnings {

  /** Warnings whose details name a peer. */
  private static final Set<Warning.Code> NAMING_PEERS =
      Set.of(Warning.Code.WRONG_PEER, Warning.Code.SYNC_FAILING);

  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Clients need a response from {@code GET /node} also while the store is busy. */
  private static final long TIMEOUT_MS = 400;

  private final ReaderClient reader;
  private final LongSupplier nanoTime;
  private List<Warning> known = List.of();
  private Future<List<Warning>> asked;
  private long askedAt;

  public StoreWarnings(ReaderClient reader, LongSupplier nanoTime) {
    this.reader = reader;
    this.nanoTime = nanoTime;
  }

  /** The warnings, at most a second old unless the store is busy. Never fails. */
  public Future<List<Warning>> latest() {
    long now = nanoTime.getAsLong();
    if (asked == null || now - askedAt > MAX_AGE_NANOS) {
      askedAt = now;
      asked =
          reader
              .stats()
              .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
              .map(this::remember)
              .otherwise(failure -> known);
    }
    return asked;
  }

  /** Returns the same list while nothing changes. */
  private List<Warning> remember(StoreStats stats) {
    known = known.equals(stats.warnings()) ? known : stats.warnings();
    return known;
  }

  /**
   * Writes the store's and the network's warnings.
   *
   * @param withPeers whether to include the peers' identities
   */
  public static JsonWriter write(
      JsonWriter json, List<Warning> warnings, NetworkState state, boolean withPeers) {
    json.array();
    warnings.forEach(warning -> write(json, warning, true));
    state.discovery().warnings().forEach(warning -> write(json, warning, withPeers));
    return json.endArray();
  }

  private static void write(JsonWriter json, Warning warning, boolean withPeers) {
    boolean named = withPeers || !NAMING_PEERS.contains(warning.code());
    String title = Problem.Code.valueOf(warning.code().name()).title();
    json.object().field("code", warning.code().toString());
    json.field("detail", named ? warning.detail() : title).end();
  }
}
