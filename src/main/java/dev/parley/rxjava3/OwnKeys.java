package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.crypto.Mnemonic;
import io.reactivex.rxjava3.core.Single;
import java.util.function.Consumer;

/** {@link dev.parley.client.e2ee.OwnKeys} for RxJava 3: the user's keys for encryption. */
@Stable
public final class OwnKeys {

  private final dev.parley.client.e2ee.OwnKeys delegate;

  private OwnKeys(dev.parley.client.e2ee.OwnKeys delegate) {
    this.delegate = delegate;
  }

  /** Wraps an object of the API with futures. */
  public static OwnKeys newInstance(dev.parley.client.e2ee.OwnKeys delegate) {
    return new OwnKeys(delegate);
  }

  /** The same object in the API with futures. */
  public dev.parley.client.e2ee.OwnKeys getDelegate() {
    return delegate;
  }

  /** The status, cached for at most a day. */
  public Single<KeyStatus> status() {
    return single(() -> delegate.status());
  }

  /** Asks the node for the user's identity, and publishes keys when they are due. */
  public Single<KeyStatus> check() {
    return single(() -> delegate.check());
  }

  /** Publishes this device's keys, or new ones if it has none. */
  public Single<KeyStatus> publish() {
    return single(() -> delegate.publish());
  }

  /** Publishes this device's keys, or new ones whose words {@code show} gets. */
  public Single<KeyStatus> publish(Consumer<Mnemonic> show) {
    return single(() -> delegate.publish(show));
  }

  /** Replaces the user's keys with ones that only this device has. */
  public Single<KeyStatus> reset() {
    return single(() -> delegate.reset());
  }

  /** Replaces the user's keys with ones from a second set of words, which {@code show} gets. */
  public Single<KeyStatus> reset(Consumer<Mnemonic> show) {
    return single(() -> delegate.reset(show));
  }

  /** Imports the keys from the user's newest words. */
  public Single<KeyStatus> enterWords(Mnemonic words) {
    return single(() -> delegate.enterWords(words));
  }
}
