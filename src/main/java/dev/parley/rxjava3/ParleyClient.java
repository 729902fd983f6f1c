package dev.parley.rxjava3;

import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.Address;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import io.vertx.rxjava3.CompletableHelper;
import io.vertx.rxjava3.FlowableHelper;
import io.vertx.rxjava3.SingleHelper;
import io.vertx.rxjava3.core.Vertx;

/**
 * Live events and messages of a {@link dev.parley.client.ParleyClient} for programs that use RxJava
 * 3. {@link #getDelegate} does the rest.
 */
public final class ParleyClient {

  private final dev.parley.client.ParleyClient delegate;

  private ParleyClient(dev.parley.client.ParleyClient delegate) {
    this.delegate = delegate;
  }

  /** Creates a client. It connects with the first request. */
  public static ParleyClient create(Vertx vertx, ClientOptions options) {
    return new ParleyClient(dev.parley.client.ParleyClient.create(vertx.getDelegate(), options));
  }

  public Address address() {
    return delegate.address();
  }

  /** The events that concern the user, starting at the time of subscription. */
  public Flowable<LiveEvent> events() {
    return Flowable.defer(() -> FlowableHelper.toFlowable(delegate.events()));
  }

  /**
   * The events that concern the user.
   *
   * @param after the cursor of the last event that the program has handled
   */
  public Flowable<LiveEvent> events(String after) {
    return Flowable.defer(() -> FlowableHelper.toFlowable(delegate.events(after)));
  }

  /** Sends a message when subscribed to. */
  public Single<Receipt> send(Recipient to, Draft draft, WriteConcern concern) {
    return Single.defer(
        () -> SingleHelper.toSingle(done -> delegate.send(to, draft, concern).onComplete(done)));
  }

  /** The wrapped client. */
  public dev.parley.client.ParleyClient getDelegate() {
    return delegate;
  }

  /** Closes the client's connections when subscribed to. */
  public Completable close() {
    return Completable.defer(
        () -> CompletableHelper.toCompletable(done -> delegate.close().onComplete(done)));
  }
}
