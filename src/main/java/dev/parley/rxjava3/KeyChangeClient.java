package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.chat.LockedOut;
import dev.parley.client.network.NewKey;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Hash;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import java.util.List;

/** {@link dev.parley.client.chat.KeyChangeClient} for RxJava 3: lost and stolen keys. */
@Stable
public final class KeyChangeClient {
  private final dev.parley.client.chat.KeyChangeClient delegate;

  private KeyChangeClient(dev.parley.client.chat.KeyChangeClient delegate) {
    this.delegate = delegate;
  }

  /** Wraps an object of the API with futures. */
  public static KeyChangeClient newInstance(dev.parley.client.chat.KeyChangeClient delegate) {
    return new KeyChangeClient(delegate);
  }

  /** The same object in the API with futures. */
  public dev.parley.client.chat.KeyChangeClient getDelegate() {
    return delegate;
  }

  /** Locks the user's key out of every node, and goes on with a new one. */
  public Single<LockedOut> lockOut(SigningKey next, ChatStorage storage) {
    return single(() -> delegate.lockOut(next, storage));
  }

  /** The same with the link of an admin who has removed the user's key. */
  public Single<LockedOut> lockOut(SigningKey next, ChatStorage storage, JoinLink link) {
    return single(() -> delegate.lockOut(next, storage, link));
  }

  /** The other people of the network who have a new key. */
  public Single<List<NewKey>> list() {
    return single(() -> delegate.list());
  }

  /** Those of them that the user has not accepted. */
  public Single<List<NewKey>> unaccepted() {
    return single(() -> delegate.unaccepted());
  }

  /** Lets the dialog with an old key go on with the new one. */
  public Completable accept(NewKey change) {
    return completable(() -> delegate.accept(change));
  }

  /** The groups and channels in which the user can put a new key in. */
  public Single<List<Hash>> groupsToUpdate(NewKey change) {
    return single(() -> delegate.groupsToUpdate(change));
  }

  /** Puts a new key in the place of the old one in a group. Ask the user first. */
  public Completable putInPlace(Hash group, NewKey change) {
    return completable(() -> delegate.putInPlace(group, change));
  }
}
