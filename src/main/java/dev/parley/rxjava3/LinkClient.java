package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.network.LinkPreview;
import dev.parley.crypto.JoinLink;
import io.reactivex.rxjava3.core.Single;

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
}
