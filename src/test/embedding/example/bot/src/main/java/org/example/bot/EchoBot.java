package org.example.bot;

import dev.parley.client.ClientOptions;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.rxjava3.ChatClient;
import io.reactivex.rxjava3.core.Completable;
import io.vertx.rxjava3.core.Vertx;
import java.net.URI;
import java.time.Duration;

/// A bot that answers encrypted messages. It stores nothing, so it is a new user at each start.
public final class EchoBot {

  private EchoBot() {}

  /// Runs the bot against the node whose URL is the first argument.
  public static void main(String[] args) {
    run(Vertx.vertx(), URI.create(args[0])).blockingAwait();
  }

  /// Answers messages, one after the other, until it is disposed.
  public static Completable run(Vertx vertx, URI node) {
    // An answer waits while the node restarts.
    ClientOptions options =
        ClientOptions.of(node, SigningKey.random()).withRetry(Duration.ofHours(1));
    ChatClient chat = ChatClient.create(vertx, options, ChatStorage.inMemory());
    Completable answers =
        chat.incoming()
            .concatMapCompletable(
                message ->
                    chat.reply(message, "You said: " + message.text())
                        .ignoreElement()
                        .doOnError(Throwable::printStackTrace)
                        .onErrorComplete());
    return chat.publishKey()
        .doOnComplete(() -> System.out.println("Write to the bot " + chat.address()))
        .andThen(answers);
  }
}
