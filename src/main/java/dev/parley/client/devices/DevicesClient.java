package dev.parley.client.devices;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Backoff;
import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.http.Retries;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Changes the shared settings, and syncs them between the user's devices. Thread-safe.
///
/// A change takes effect locally at once. Its future completes after one attempt to send it, and
/// fails only if it could not be stored. [`Unsent`][SharedSettings#hasUnsent] changes go out with
/// the next [#sync]. A failed sync is retried with backoff, except by a blocking client. A chat
/// client with an event stream syncs automatically.
public final class DevicesClient {

  /// The minimum interval between background syncs.
  private static final long MIN_INTERVAL_MS = 5_000;

  private static final Backoff BACKOFF = new Backoff(1_000, 60_000);
  private static final int DEVICE_ID_BYTES = 16;

  private final ParleyClientImpl client;
  private final Procedures procedures;
  private final DeviceMap map;
  private final MapExchange exchange;
  private final Supplier<Future<?>> apply;
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private final AtomicBoolean isRetryScheduled = new AtomicBoolean();
  private volatile long lastRunMs;

  /// Whether a sync also sends. A passive client starts to send with the first change by a call.
  private volatile boolean sends;

  /// @param apply called whenever the settings may have changed; a procedure blocks on its result
  public DevicesClient(
      EncryptedClient client, DeviceMap map, Supplier<Future<?>> apply, boolean isPassive) {
    this.sends = !isPassive;
    this.client = client.plain();
    this.procedures = this.client.procedures();
    this.map = map;
    this.exchange = new MapExchange(client, map);
    this.apply = apply;
  }

  /// Returns the locally stored settings, without a request.
  public Future<SharedSettings> settings() {
    return procedures.call(map::read);
  }

  /// Reads the changes of the other devices, and sends those of this one. If there are none, it
  /// usually takes one request.
  ///
  /// @return fails with [MissingKeysException] if this device does not have the user's keys
  public Future<Void> sync() {
    return procedures.run(this::readAndSend);
  }

  private void readAndSend() {
    running.incrementAndGet();
    try {
      exchange.read();
      await(apply.get());
      if (sends) {
        exchange.send();
      }
      failures.set(0);
    } catch (RuntimeException e) {
      if (e instanceof UnconfirmedException || Retries.isTemporary(e)) {
        scheduleRetry();
      }
      throw e;
    } finally {
      lastRunMs = nowMs();
      running.decrementAndGet();
    }
  }

  /// Closing the client ends the pause, and no procedure starts afterwards.
  private void scheduleRetry() {
    if (client.isBlocking() || !isRetryScheduled.compareAndSet(false, true)) {
      return;
    }
    client
        .requests()
        .pause(BACKOFF.jittered(failures.getAndIncrement(), SharedRandom.INSTANCE))
        .onSuccess(_ -> {
          isRetryScheduled.set(false);
          procedures.start(this::readAndSendIfDue);
        });
  }

  /// Syncs if something is unsent, or the last check was hours ago. Never fails.
  public Future<Void> syncIfDue() {
    return procedures.run(this::readAndSendIfDue).otherwiseEmpty();
  }

  private void readAndSendIfDue() {
    if (exchange.isDue()) {
      readAndSend();
    }
  }

  /// Runs [#syncIfDue] in the background. It is throttled, so it may be called at any rate.
  public void tick() {
    if (running.get() == 0 && Math.abs(nowMs() - lastRunMs) >= MIN_INTERVAL_MS) {
      lastRunMs = nowMs();
      procedures.start(this::readAndSendIfDue);
    }
  }

  /// Applies the settings changes in an event. Wait for the result, so that a new block already
  /// applies to the next event.
  public Future<Void> note(LiveEvent event) {
    return switch (event) {
      case NewMessageImpl arrived ->
          procedures.run(() -> exchange.take(List.of(arrived.message())));
      case LiveEvent.Ready _ -> {
        exchange.askForCheck();
        yield sync().otherwiseEmpty();
      }
      default -> Future.succeededFuture();
    };
  }

  /// See `ChatClient.block`.
  public Future<Void> setBlocked(Collection<Address> users, boolean isBlocked) {
    return change(state ->
        users.forEach(user ->
            state.set(EntryKind.BLOCKED, user, isBlocked ? EntryKind.YES : Bytes.EMPTY, nowMs())));
  }

  /// Records whether the user has verified somebody's safety number.
  public Future<Void> setVerified(Address user, boolean isVerified) {
    return change(state -> state.set(EntryKind.VERIFIED, user, nowIf(isVerified), nowMs()));
  }

  /// Registers this device in the device list, unless it already has a name. The next sync sends
  /// the entry.
  public Future<Void> listThisDevice(String name) {
    return store(state -> {
      if (state.device.isEmpty()) {
        nameDevice(state, name);
      }
    });
  }

  private void nameDevice(MapState state, String name) {
    if (name.isBlank()) {
      throw new MalformedException("name", "must not be empty");
    }
    byte[] id = new byte[DEVICE_ID_BYTES];
    SharedRandom.INSTANCE.nextBytes(id);
    state.deviceId = Bytes.of(id);

    Bytes text = name(name);
    state.device =
        Bytes.of(
            ByteBuffer.allocate(Long.BYTES + text.length())
                .putLong(nowMs())
                .put(text.view())
                .array());
    state.set(EntryKind.DEVICE, state.deviceId, state.device, nowMs());
  }

  private Future<Void> store(Consumer<MapState> change) {
    return procedures.run(() -> map.change(change));
  }

  private Future<Void> change(Consumer<MapState> change) {
    return procedures.run(() -> {
      map.change(change);
      sends = true;
      await(apply.get());
      await(sync().otherwiseEmpty());
    });
  }

  private static Bytes name(String name) {
    Bytes value = Bytes.of(Utf8.encode(name.strip(), "name"));
    if (value.length() > EntryKind.NAME_BYTES) {
      throw new MalformedException(
          "name", "must be at most " + EntryKind.NAME_BYTES + " bytes of UTF-8");
    }
    return value;
  }

  private Bytes nowIf(boolean isSet) {
    return isSet ? EntryKind.u64(nowMs()) : Bytes.EMPTY;
  }

  private long nowMs() {
    return client.nowMs();
  }
}
