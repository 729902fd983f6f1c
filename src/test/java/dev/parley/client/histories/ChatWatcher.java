package dev.parley.client.histories;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ReadResult;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Follows a client's events as a long-running program would: after each connection, and when its
/// chats change, it fetches their messages and lists them again. Thread-safe.
final class ChatWatcher {

  private static final int MAX_CHATS = 500;
  private static final long RETRY_MS = 15_000;

  private final ChatClientImpl client;
  private final ParleyClientImpl plain;
  private final Consumer<JsonObject> stateListener;
  private final Consumer<Throwable> failureListener;

  private List<Conversation> chats = List.of();
  private String connection = "connecting";
  private boolean isFetching;
  private boolean isOutdated;

  /// Counts the listings, so that a slow one does not replace a later one.
  private final AtomicInteger listings = new AtomicInteger();

  private int shownListing;

  ChatWatcher(
      ChatClientImpl client,
      Consumer<JsonObject> stateListener,
      Consumer<Throwable> failureListener) {
    this.client = client;
    this.plain = client.encrypted().plain();
    this.stateListener = stateListener;
    this.failureListener = failureListener;
  }

  /// @param eventListener gets each event too
  void start(Consumer<ChatEvent> eventListener) {
    client
        .events()
        .exceptionHandler(this::ended)
        .handler(eventListener.andThen(this::handle)::accept);
  }

  private synchronized void ended(Throwable failure) {
    connection = ApiException.hasCode(failure, "not_invited") ? "not_invited" : "offline";
    publish();
    failureListener.accept(failure);
  }

  private synchronized void handle(ChatEvent event) {
    switch (event) {
      case ChatEvent.Received it when !isListed(it.message().chat()) -> refresh();
      case ChatEvent.Received _, ChatEvent.Changed _, ChatEvent.Decrypted _ -> listInBackground();
      case ChatEvent.Failed it -> failureListener.accept(it.cause());
      case ChatEvent.Other it -> handle(it.event());
      case ChatEvent.KeysArrived _, ChatEvent.Control _, ChatEvent.NotAllowed _ -> {}
    }
  }

  private void handle(LiveEvent event) {
    switch (event) {
      case LiveEvent.Ready _, LiveEvent.Interrupted _ -> {
        connection = event instanceof LiveEvent.Ready ? "live" : "offline";
        refresh();
      }
      case LiveEvent.GroupChange _ -> refresh();
      case LiveEvent.Rejected it ->
          failureListener.accept(new AssertionError("rejected an event: " + it.reason()));
      default -> {}
    }
  }

  private boolean isListed(Recipient chat) {
    return chats.stream().anyMatch(one -> one.recipient().equals(chat));
  }

  /// Returns a chat of the latest listing.
  synchronized Optional<Recipient> find(Hash chat) {
    return chats.stream()
        .filter(one -> one.chat().equals(chat))
        .map(Conversation::recipient)
        .findFirst();
  }

  synchronized void refresh() {
    isOutdated = isFetching;
    if (!isFetching) {
      isFetching = true;
      Future<?> fetched =
          connection.equals("live")
              ? plain.procedures().start(this::fetch)
              : Future.succeededFuture();
      fetched
          .transform(_ -> listInBackground())
          .onComplete(listed ->
              refreshed(fetched.failed() || listed.failed() || listed.result().isLocal()));
    }
    publish();
  }

  private void fetch() {
    await(client.network().autoJoin().otherwiseEmpty());
    await(client.fetchAll());
  }

  /// On a thread of the client, a direct call would block while it holds the lock.
  private Future<ReadResult<ConversationPage>> listInBackground() {
    return plain.procedures().spawn(() -> await(list()));
  }

  private synchronized void refreshed(boolean hasFailed) {
    isFetching = false;
    if (isOutdated) {
      refresh();
    } else if (hasFailed && connection.equals("live")) {
      plain.requests().pause(RETRY_MS).onSuccess(_ -> refresh());
    }
    publish();
  }

  /// Stops the retries, since the client is closed.
  synchronized void stop() {
    connection = "offline";
  }

  Future<ReadResult<ConversationPage>> list() {
    int listing = listings.incrementAndGet();
    return client
        .conversations(MAX_CHATS, null)
        .onSuccess(answer -> listed(listing, answer.page()))
        .onFailure(failureListener::accept);
  }

  private synchronized void listed(int listing, ConversationPage page) {
    if (listing > shownListing) {
      shownListing = listing;
      chats = page.conversations();
      publish();
    }
  }

  private void publish() {
    JsonObject rows = new JsonObject();
    chats.forEach(chat -> rows.put(chat.chat().toHex(), PageJson.row(chat)));
    JsonArray problems =
        connection.equals("not_invited")
            ? JsonArray.of(JsonObject.of("code", "not_invited", "removed", true))
            : JsonArray.of();
    stateListener.accept(
        new JsonObject()
            .put("connection", connection)
            .put("nodeUrl", plain.requests().nodes().current().toString())
            .put("isFetching", isFetching)
            .put("problems", problems)
            .put("rows", rows));
  }
}
