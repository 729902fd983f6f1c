package dev.parley.client.history;

import dev.parley.base.Malformed;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.history.FetchProgress.Period;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.CborOutput;
import dev.parley.protocol.CborReader;
import dev.parley.protocol.Hash;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stores what a history has fetched. Several processes may use it. The methods block. */
public final class FetchNotes {

  public static final int MAX_PERIODS = 64;

  private final DeviceStore store;

  private static final class State {
    final Map<Hash, Backlog> chats = new LinkedHashMap<>();
    final List<Period> covered = new ArrayList<>();
    long listedMs;

    long toldMs;
  }

  FetchNotes(DeviceStore store) {
    this.store = store;
  }

  /** Plans these chats, and drops the plans of all others. */
  public Map<Hash, Backlog> plan(List<Conversation> listed, long nowMs) {
    return change(
            state -> {
              Map<Hash, Backlog> before = Map.copyOf(state.chats);

              state.chats.clear();
              for (Conversation line : listed) {
                Backlog planned =
                    before.getOrDefault(line.chat(), Backlog.NEW).planned(line.lastHlc(), nowMs);
                state.chats.put(line.chat(), planned);
              }
              state.listedMs = nowMs;
            })
        .chats;
  }

  /** Notes what is left of a chat, unless the chat was forgotten meanwhile. */
  public FetchProgress update(Hash chat, Backlog left) {
    return progress(change(state -> state.chats.replace(chat, left)));
  }

  /** The chats that were accepted at the last plan. */
  public Set<Hash> chats() {
    return read().chats.keySet();
  }

  public FetchProgress progress() {
    return progress(read());
  }

  private static FetchProgress progress(State state) {
    LongSummaryStatistics left =
        state.chats.values().stream()
            .filter(one -> !one.isDone())
            .mapToLong(one -> one.ranges().get(0).toMs())
            .summaryStatistics();
    List<Period> missing = new ArrayList<>();
    for (int i = 1; i < state.covered.size(); i++) {
      missing.add(new Period(state.covered.get(i - 1).to(), state.covered.get(i).from()));
    }
    return new FetchProgress(
        state.chats.size() - (int) left.getCount(),
        state.chats.size(),
        left.getCount() == 0 ? null : Instant.ofEpochMilli(left.getMax()),
        state.listedMs == 0 ? null : Instant.ofEpochMilli(state.listedMs),
        missing);
  }

  /** The periods of which the history has all messages, the oldest first. */
  public List<Period> covered() {
    return read().covered;
  }

  public void addCovered(List<Period> periods) {
    change(
        state -> {
          List<Period> sorted =
              Stream.concat(state.covered.stream(), periods.stream())
                  .filter(one -> one.from().isBefore(one.to()))
                  .sorted(Comparator.comparing(Period::from))
                  .toList();
          Deque<Period> joined = new ArrayDeque<>();
          for (Period period : sorted) {
            if (joined.isEmpty() || joined.getLast().to().isBefore(period.from())) {
              joined.add(period);
            } else if (joined.getLast().to().isBefore(period.to())) {
              joined.add(new Period(joined.removeLast().from(), period.to()));
            }
          }
          state.covered.clear();
          joined.stream()
              .skip(Math.max(0, joined.size() - MAX_PERIODS))
              .forEach(state.covered::add);
        });
  }

  /** Returns the newest missing period, but each one only once. */
  public Optional<Period> takeUntold() {
    State before = read();
    Optional<Period> untold =
        progress(before).missing().stream()
            .filter(one -> one.to().toEpochMilli() > before.toldMs)
            .max(Comparator.comparing(Period::to));
    untold.ifPresent(period -> change(state -> state.toldMs = period.to().toEpochMilli()));
    return untold;
  }

  void forget(Hash chat) {
    if (chats().contains(chat)) {
      change(
          state -> {
            state.chats.remove(chat);
            state.listedMs = 0;
          });
    }
  }

  void forgetAll() {
    store.update(stored -> Bytes.EMPTY);
  }

  /** A damaged file must not keep the user from searching or sending. A change reports it. */
  private State read() {
    try {
      return decode(store.read());
    } catch (Malformed | UncheckedIOException e) {
      return new State();
    }
  }

  private State change(Consumer<State> change) {
    return decode(
        store.update(
            stored -> {
              State state = decode(stored);
              change.accept(state);
              return encode(state);
            }));
  }

  private static Bytes encode(State state) {
    CborOutput out = new CborOutput(512);
    out.uint(state.listedMs).uint(state.toldMs);
    out.uint(state.covered.size());
    state.covered.forEach(one -> out.uint(one.from().toEpochMilli()).uint(one.to().toEpochMilli()));
    state.chats.forEach((chat, backlog) -> backlog.write(out.bytes(chat)));
    return Bytes.of(out.toArray());
  }

  private static State decode(Bytes stored) {
    State state = new State();
    if (stored.isEmpty()) {
      return state;
    }
    CborReader in = new CborReader(stored.view());
    state.listedMs = in.uint();

    state.toldMs = in.uint();
    for (long left = in.uint(); left > 0; left--) {
      state.covered.add(
          new Period(Instant.ofEpochMilli(in.uint()), Instant.ofEpochMilli(in.uint())));
    }
    while (!in.atEnd()) {
      state.chats.put(Hash.of(in.bytes(Hash.LENGTH)), Backlog.read(in));
    }
    return state;
  }
}
