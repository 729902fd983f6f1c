package dev.parley.cli.chat.interactive;

import dev.parley.client.ParleyClient;
import dev.parley.client.network.Colleague;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NotPrivateException;
import dev.parley.protocol.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The people of a private network. There may be thousands, so they are loaded when needed. */
public final class Colleagues {

  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final InteractiveModel model;
  private final ParleyClient client;
  private final List<Runnable> waiting = new ArrayList<>();

  private List<Colleague> people = List.of();
  private long loadedMs;

  Colleagues(InteractiveModel model, ParleyClient client) {
    this.model = model;
    this.client = client;
  }

  boolean isFresh() {
    return Math.abs(client.nowMs() - loadedMs) < FRESH_MS;
  }

  /** Runs a task with a fresh list. If the node does not answer, the task gets the old one. */
  public void load(Runnable then) {
    if (isFresh()) {
      then.run();
      return;
    }
    waiting.add(then);
    if (waiting.size() == 1) {
      model.core.use(NetworkClient.of(client).colleagues(), this::loaded, this::failed);
    }
  }

  private void failed(Throwable failure) {
    loaded(people);
    if (!(failure instanceof NotPrivateException)) {
      model.failed(failure);
      forget();
    }
  }

  /** Makes the next {@link #load} ask the node. */
  void forget() {
    loadedMs = 0;
  }

  private void loaded(List<Colleague> all) {
    people =
        all.stream()
            .sorted(Comparator.comparing(Colleague::name, String.CASE_INSENSITIVE_ORDER))
            .toList();
    loadedMs = client.nowMs();
    List<Runnable> tasks = List.copyOf(waiting);
    waiting.clear();
    tasks.forEach(Runnable::run);
  }

  /** Those whose name or address contains a text, without the user and those who are blocked. */
  public Stream<Colleague> containing(String text) {
    String wanted = text.toLowerCase(Locale.ROOT);
    return others()
        .filter(
            one -> (one.name() + ' ' + one.address()).toLowerCase(Locale.ROOT).contains(wanted));
  }

  List<Address> named(String name) {
    return others()
        .filter(one -> one.name().equalsIgnoreCase(name))
        .map(Colleague::address)
        .toList();
  }

  private Stream<Colleague> others() {
    return people.stream()
        .filter(one -> !one.address().equals(model.self))
        .filter(one -> !model.chats.blocked().contains(one.address()));
  }
}
