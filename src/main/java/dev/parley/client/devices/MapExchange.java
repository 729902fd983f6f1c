package dev.parley.client.devices;

import static dev.parley.client.Procedures.await;

import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Delivery;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.util.List;

/// Replicates the shared settings through messages in the user's own dialog. Thread-safe. Runs may
/// overlap, even across processes, since merging an entry is idempotent.
final class MapExchange {

  private static final int PAGE = 200;

  /// Bounds the pagination, since a malicious node could return pages forever.
  private static final int MAX_PAGES = 500;

  /// How far a read overlaps the previous one, since the node may have synced older messages from a
  /// peer meanwhile.
  private static final long LONG_OVERLAP_MS = 7 * Hlc.DAY_MS;

  private static final long SHORT_OVERLAP_MS = 10_000;

  /// How often to read with the long overlap, and to check the age of what was sent.
  private static final long CHECK_MS = Hlc.DAY_MS / 4;

  /// How far ahead of the clock a message may be signed. It must be signed after its latest entry,
  /// but nodes reject times far in the future.
  private static final long SIGN_AHEAD_MS = 10_000;

  /// The least time between two messages with nothing but timers. The other user of a dialog can
  /// change its timer at will, and must not make this device sign a message each time.
  private static final long TIMERS_INTERVAL_MS = 10 * 60_000;

  private final EncryptedClient client;
  private final ParleyClientImpl plain;
  private final DeviceMap map;
  private final Recipient dialog;
  private volatile boolean mayHaveMissed;
  private volatile long timerSentMs;

  MapExchange(EncryptedClient client, DeviceMap map) {
    this.client = client;
    this.plain = client.plain();
    this.map = map;
    this.dialog = new Recipient.Peer(plain.address());
  }

  /// Whether there is something to send, or it is time for a check.
  boolean isDue() {
    SharedSettings settings = map.read();
    return hasEntriesToSend(settings.state)
        || isCheckDue(settings.state)
        || isOfOtherSecret(settings.state);
  }

  private boolean hasEntriesToSend(MapState state) {
    boolean maySendTimers = Math.abs(plain.nowMs() - timerSentMs) >= TIMERS_INTERVAL_MS;
    return state.rows.values().stream()
        .anyMatch(row -> row.sent() == 0 && (maySendTimers || !isTimer(row.entry())));
  }

  private static boolean isTimer(MapEntry entry) {
    return entry.kind() == EntryKind.TIMER.number();
  }

  private boolean isCheckDue(MapState state) {
    return mayHaveMissed || Math.abs(plain.nowMs() - state.checkedMs) >= CHECK_MS;
  }

  private boolean isOfOtherSecret(MapState state) {
    return !client.currentKey().equals(state.readWith);
  }

  /// Makes the next read look far back, since events may have been missed.
  void askForCheck() {
    mayHaveMissed = true;
  }

  /// Fetches and merges the entries sent since the last read.
  void read() {
    requireReady(await(client.keys().status()));
    MapState state = stateForCurrentSecret();
    if (isCheckDue(state)) {
      check(state);
    } else {
      readFrom(Hlc.physicalMs(state.readTo) - SHORT_OVERLAP_MS);
    }
  }

  private static void requireReady(KeyStatus status) {
    if (!(status instanceof KeyStatus.Ready)) {
      throw status.toException();
    }
  }

  /// Returns the sync state, reset if the user's secret has changed: entries encrypted with the old
  /// secret are ignored, so everything must be read and sent again.
  private MapState stateForCurrentSecret() {
    Bytes key = client.currentKey();
    if (!key.isEmpty() && !key.equals(map.read().state.readWith)) {
      map.change(state -> {
        state.markAllUnsent();
        state.checkedMs = 0;
        state.readTo = 0;
        state.readWith = key;
      });
    }
    return map.read().state;
  }

  private void check(MapState before) {
    long startMs = plain.nowMs();
    long newest = readFrom(Math.min(startMs, before.checkedMs) - LONG_OVERLAP_MS);
    boolean sendsAll = mustSendAll(oldestSent(), newest > 0);
    map.change(state -> {
      state.checkedMs = startMs;
      mayHaveMissed = false;
      if (sendsAll) {
        state.markAllUnsent();
      }
    });
  }

  private long oldestSent() {
    return map.read().state.rows.values().stream()
        .mapToLong(MapState.Row::sent)
        .filter(sent -> sent > 0)
        .min()
        .orElse(0);
  }

  /// Whether all entries must be sent again, because their messages have reached half of the
  /// retention, or may have been purged.
  private boolean mustSendAll(long oldestSent, boolean hasSeenMessages) {
    if (oldestSent == 0) {
      return false;
    }
    long halfDays = (plain.nowMs() - oldestSent) / (Hlc.DAY_MS / 2);
    long retentionDays = await(plain.status()).getLong("message_days", Limits.RETENTION.toDays());
    if (retentionDays > 0 && halfDays >= retentionDays) {
      return true;
    }
    return !hasSeenMessages
        && await(plain.messages(dialog, MessageFilter.latest(1))).messages().isEmpty();
  }

  /// Merges the messages since a time, and returns the newest HLC timestamp seen, or 0.
  private long readFrom(long fromMs) {
    long newest =
        readPages(MessageFilter.latest(PAGE).withTimeRange(Math.max(0, fromMs), Long.MAX_VALUE));
    if (newest > map.read().state.readTo) {
      map.change(state -> state.readTo = Math.min(newest, Hlc.of(plain.nowMs(), 0)));
    }
    return newest;
  }

  private long readPages(MessageFilter first) {
    long newest = 0;
    MessageFilter filter = first;
    for (int left = MAX_PAGES; left > 0 && filter != null; left--) {
      MessagePageImpl page = await(plain.recordPage(dialog, filter));
      take(page.records());
      newest = page.records().stream().mapToLong(Message::hlc).reduce(newest, Math::max);
      filter = page.next() == null ? null : filter.next(page.next());
    }
    return newest;
  }

  /// Decrypts messages, and merges the entries of the valid ones.
  void take(List<Message> records) {
    Hash own = dialog.chat(plain.address());
    List<Message> sealed =
        records.stream()
            .filter(record ->
                record.chat().equals(own)
                    && record.author().equals(plain.address())
                    && record.type() == ReadMessage.sealedType(ReadMessage.SHARED_SETTINGS)
                    && record.signed().originTs() <= plain.nowMs() + MapEntry.AHEAD_MS)
            .toList();
    if (sealed.isEmpty()) {
      return;
    }
    List<ReadMessage> fresh = withFreshEntries(await(client.open(dialog, sealed)));
    if (!fresh.isEmpty()) {
      // Checks the secret before merging, since it may have been stolen and replaced.
      await(client.keys().check());
      merge(fresh);
    }
  }

  private List<ReadMessage> withFreshEntries(List<ReadMessage> opened) {
    MapState known = map.read().state;
    return opened.stream()
        .filter(read -> read.isSharedSettings() && !known.knowsAll(entries(read), ts(read)))
        .toList();
  }

  private void merge(List<ReadMessage> messages) {
    List<ReadMessage> trusted = messages.stream().filter(client::isUnderOwnKey).toList();
    long nowMs = plain.nowMs();
    map.change(state ->
        trusted.forEach(
            read -> entries(read).forEach(entry -> state.merge(entry, ts(read), nowMs))));
  }

  private static List<MapEntry> entries(ReadMessage read) {
    return MapEntry.in(read.message().text(), read.message().control(), ts(read));
  }

  private static long ts(ReadMessage read) {
    return read.record().signed().originTs();
  }

  /// Sends the entries that were never sent.
  void send() {
    List<MapEntry> entries = unsent();
    if (!entries.isEmpty()) {
      // Never encrypt with a secret that another device has replaced.
      requireReady(await(client.keys().check()));
      MapEntry.inMessages(entries).forEach(this::send);
    }
    if (entries.stream().anyMatch(MapExchange::isTimer)) {
      timerSentMs = plain.nowMs();
    }
  }

  private List<MapEntry> unsent() {
    long nowMs = plain.nowMs();
    SharedSettings known = map.read();
    if (!hasEntriesToSend(known.state) && !isDeviceDue(known.state, nowMs)) {
      return List.of();
    }
    map.change(state -> {
      if (isDeviceDue(state, nowMs)) {
        state.set(EntryKind.DEVICE, state.deviceId, state.device, nowMs);
      }
      state.rows.replaceAll((_, row) -> withPossibleTime(row, nowMs));
    });
    return map.read().state.rows.values().stream()
        .filter(row -> row.sent() == 0 && row.entry().time() <= nowMs + SIGN_AHEAD_MS)
        .map(MapState.Row::entry)
        .toList();
  }

  /// Corrects an entry that was made while this device's clock was far ahead.
  private static MapState.Row withPossibleTime(MapState.Row row, long nowMs) {
    MapEntry entry = row.entry();
    return row.sent() == 0 && entry.time() > nowMs + MapEntry.AHEAD_MS
        ? new MapState.Row(
            new MapEntry(entry.kind(), entry.key(), nowMs, entry.value()), 0, row.effect())
        : row;
  }

  private static boolean isDeviceDue(MapState state, long nowMs) {
    MapState.Row own = state.row(EntryKind.DEVICE, state.deviceId);
    return !state.device.isEmpty()
        && (own == null
            || !own.effect().equals(state.device)
            || nowMs - own.entry().time() >= Hlc.DAY_MS);
  }

  private void send(List<MapEntry> entries) {
    Draft draft = Draft.control(ReadMessage.SHARED_SETTINGS, MapEntry.encode(entries));
    long latest = entries.stream().mapToLong(MapEntry::time).max().orElseThrow();
    Delivery delivery = new Delivery(WriteConcern.COMMITTED, latest, false);
    long ts = await(client.send(dialog, _ -> draft, delivery)).receipt().ts();
    // If the clock was corrected while sending, readers ignore entries later than the signed time,
    // so those stay unsent.
    List<MapEntry> taken = entries.stream().filter(entry -> entry.time() <= ts).toList();
    map.change(state -> taken.forEach(entry -> state.merge(entry, ts, ts)));
  }
}
