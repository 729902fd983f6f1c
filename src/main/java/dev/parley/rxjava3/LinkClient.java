package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.NewLink;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** {@link dev.parley.client.network.LinkClient} for RxJava 3: links into groups and networks. */
@Stable
public final class LinkClient {

  private final dev.parley.client.network.LinkClient delegate;

  private LinkClient(dev.parley.client.network.LinkClient delegate) {
    this.delegate = delegate;
  }

  /** Uses the client's key and nodes. */
  public static LinkClient of(ParleyClient client) {
    return newInstance(dev.parley.client.network.LinkClient.of(client.getDelegate()));
  }

  /** Wraps an object of the API with futures. */
  public static LinkClient newInstance(dev.parley.client.network.LinkClient delegate) {
    return new LinkClient(delegate);
  }

  /** The same object in the API with futures. */
  public dev.parley.client.network.LinkClient getDelegate() {
    return delegate;
  }

  /** Asks where a link leads. */
  public Single<LinkPreview> look(JoinLink link) {
    return single(() -> delegate.look(link));
  }

  /** Joins the network and the group that a link leads to. */
  public Single<LinkPreview> join(JoinLink link) {
    return single(() -> delegate.join(link));
  }

  /** Makes a link into the private network, which leads to a dialog with the user. */
  public Single<NewLink> forPerson(LinkOptions options) {
    return single(() -> delegate.forPerson(options));
  }

  /** Makes a link for one person who is to become an admin. */
  public Single<NewLink> forAdmin(Duration lifetime) {
    return single(() -> delegate.forAdmin(lifetime));
  }

  /** Makes a link into a group or channel, and into its network. */
  public Single<NewLink> forGroup(Hash group, LinkOptions options) {
    return single(() -> delegate.forGroup(group, options));
  }

  /** Makes a link into the private network alone. */
  public Single<NewLink> forNetwork(LinkOptions options) {
    return single(() -> delegate.forNetwork(options));
  }

  /** Makes a link by which another node joins the private network. */
  public Single<NewLink> forNode(LinkOptions options) {
    return single(() -> delegate.forNode(options));
  }

  /** The links of a group or of the network, newest first. */
  public Single<List<Link>> list(Hash chat) {
    return single(() -> delegate.list(chat));
  }

  /** The secrets of those links that the user has made. */
  public Single<Map<Address, JoinLink>> recover(List<Link> links) {
    return single(() -> delegate.recover(links));
  }

  /** Turns a link off. Those who came by it stay. */
  public Completable revoke(Link link) {
    return completable(() -> delegate.revoke(link));
  }

  /** Turns a link off, and removes all who came by it. */
  public Completable throwOut(Link link) {
    return completable(() -> delegate.throwOut(link));
  }

  /** Revokes the links of a chat that have not been live for an hour. */
  public Completable revokeEnded(Hash chat) {
    return completable(() -> delegate.revokeEnded(chat));
  }
}
