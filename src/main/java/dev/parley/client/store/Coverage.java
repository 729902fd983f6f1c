package dev.parley.client.store;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.store.FetchProgress.Period;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Persists the progress of the history backfill, and the periods for which the device has all
/// messages.
public final class Coverage {

  public static final int MAX_PERIODS = 64;

  private final DeviceStore store;

  private static final class State {
    final List<Period> covered = new ArrayList<>();
    int done;
    int chats;
    long reachedMs;
    long listedMs;
  }

  Coverage(DeviceStore store) {
    this.store = store;
  }

  /// @param reachedMs earlier messages may not be fetched yet; 0 if all chats are complete
  public FetchProgress setProgress(int done, int chats, long reachedMs, long listedMs) {
    return progress(
        change(state -> {
          state.done = done;
          state.chats = chats;
          state.reachedMs = reachedMs;
          state.listedMs = listedMs;
        }));
  }

  public FetchProgress progress() {
    return progress(decode(store.read()));
  }

  private static FetchProgress progress(State state) {
    List<Period> missing = new ArrayList<>();
    for (int i = 1; i < state.covered.size(); i++) {
      missing.add(new Period(state.covered.get(i - 1).to(), state.covered.get(i).from()));
    }
    return new FetchProgress(
        state.done, state.chats, timeOrNull(state.reachedMs), timeOrNull(state.listedMs), missing);
  }

  private static @Nullable Instant timeOrNull(long unixMs) {
    return unixMs == 0 ? null : Instant.ofEpochMilli(unixMs);
  }

  public FetchProgress addCovered(List<Period> periods) {
    return progress(change(state -> add(periods, state.covered)));
  }

  private static void add(List<Period> periods, List<Period> covered) {
    List<Period> sorted =
        Stream.concat(covered.stream(), periods.stream())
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
    covered.clear();
    joined.stream().skip(Math.max(0, joined.size() - MAX_PERIODS)).forEach(covered::add);
  }

  private State change(Consumer<State> change) {
    return decode(
        store.update(stored -> {
          State state = decode(stored);
          change.accept(state);
          return encode(state);
        }));
  }

  private static Bytes encode(State state) {
    CborOutput out = new CborOutput(128).uint(state.done).uint(state.chats);
    out.uint(state.reachedMs).uint(state.listedMs);
    out.uint(0); // Reserved.
    state.covered.forEach(one -> out.uint(one.from().toEpochMilli()).uint(one.to().toEpochMilli()));
    return Bytes.of(out.toArray());
  }

  private static State decode(Bytes stored) {
    State state = new State();
    if (stored.isEmpty()) {
      return state;
    }
    CborReader in = new CborReader(stored.view());
    state.done = in.uint(Integer.MAX_VALUE);
    state.chats = in.uint(Integer.MAX_VALUE);
    state.reachedMs = in.uint();
    state.listedMs = in.uint();
    in.uint(); // Reserved.
    while (!in.atEnd()) {
      state.covered.add(
          new Period(Instant.ofEpochMilli(in.uint()), Instant.ofEpochMilli(in.uint())));
    }
    return state;
  }
}
