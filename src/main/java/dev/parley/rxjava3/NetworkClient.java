package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.maybe;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.Receipt;
import dev.parley.client.network.Colleague;
import dev.parley.client.network.Network;
import dev.parley.client.network.NewLink;
import dev.parley.client.network.Purge;
import dev.parley.client.network.StorageUsage;
import dev.parley.protocol.Address;
import dev.parley.protocol.NetworkSettings;
import dev.parley.protocol.Role;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import java.util.List;

/** {@link dev.parley.client.network.NetworkClient} for RxJava 3: a private network. */
@Stable
public final class NetworkClient {

  private final dev.parley.client.network.NetworkClient delegate;

  private NetworkClient(dev.parley.client.network.NetworkClient delegate) {
    this.delegate = delegate;
  }

  /** Uses the client's key and nodes. */
  public static NetworkClient of(ParleyClient client) {
    return newInstance(dev.parley.client.network.NetworkClient.of(client.getDelegate()));
  }

  /** Wraps an object of the API with futures. */
  public static NetworkClient newInstance(dev.parley.client.network.NetworkClient delegate) {
    return new NetworkClient(delegate);
  }

  /** The same object in the API with futures. */
  public dev.parley.client.network.NetworkClient getDelegate() {
    return delegate;
  }

  /** The network; empty if the node is local or open. */
  public Maybe<Network> find() {
    return maybe(() -> delegate.find());
  }

  /** The same for a program that needs a private network. */
  public Single<Network> get() {
    return single(() -> delegate.get());
  }

  /** All people of the network, with their names. */
  public Single<List<Colleague>> colleagues() {
    return single(() -> delegate.colleagues());
  }

  /** Adds a person or a node without a link, or gives a person another role. */
  public Single<Receipt> add(Address address, Role role) {
    return single(() -> delegate.add(address, role));
  }

  /** Removes a person or a node, and ends the link that they came by. */
  public Single<Receipt> remove(Address address) {
    return single(() -> delegate.remove(address));
  }

  /** The same, but the link that a person came by stays, and so do all other nodes. */
  public Single<Receipt> removeAlone(Address address) {
    return single(() -> delegate.removeAlone(address));
  }

  /** Removes a lost key and those that have followed it, and makes a link for its owner. */
  public Single<NewLink> replace(Address old) {
    return single(() -> delegate.replace(old));
  }

  /** The people whom an admin, a node or a link has let in. */
  public Single<List<Address>> letInBy(Address address) {
    return single(() -> delegate.letInBy(address));
  }

  /** Removes a person, node or link, and the people whom it has let in. Returns these. */
  public Single<List<Address>> throwOut(Address address) {
    return single(() -> delegate.throwOut(address));
  }

  /** Gives the network another name. */
  public Single<Receipt> rename(String name) {
    return single(() -> delegate.rename(name));
  }

  /** Changes the settings. */
  public Single<Receipt> configure(NetworkSettings settings) {
    return single(() -> delegate.configure(settings));
  }

  /** Who stores how much at the node. */
  public Single<StorageUsage> storage(int authors) {
    return single(() -> delegate.storage(authors));
  }

  /** Makes all nodes delete and refuse records. */
  public Single<Receipt> purge(Purge purge) {
    return single(() -> delegate.purge(purge));
  }
}
