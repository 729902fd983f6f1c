package dev.parley.client.chat;

import dev.parley.client.ApiException;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;

/** Sends messages one after the other, and keeps them while there is no connection. */
final class Outbox {

  private static final int MAX_WAITING = 100;

  /** The limit of queued files, which stay in memory until they are sent. */
  private static final int MAX_FILES = 10;

  private static final Set<String> BUSY =
      Set.of("rate_limited", "overloaded", "unavailable", "store_timeout");

  private final ChatModel model;
  private final Queue<Letter> letters = new ArrayDeque<>();

  private boolean sending;

  /** The id of the first queued message if it may already be stored, otherwise null. */
  private Hash unconfirmed;

  private record Letter(Chat chat, Entry entry, Outgoing message) {}

  Outbox(ChatModel model) {
    this.model = model;
  }

  /** Sends a message; returns false if too many are waiting already. */
  boolean send(Chat chat, Outgoing message) {
    boolean isFull =
        letters.size() >= MAX_WAITING
            || message.file() != null
                && letters.stream().filter(letter -> letter.message().file() != null).count()
                    >= MAX_FILES;
    if (isFull) {
      return false;
    }
    Instant now = Instant.ofEpochMilli(model.client.encrypted().plain().nowMs());
    letters.add(new Letter(chat, chat.send(message.content(), now, model.self), message));
    sendNext();
    return true;
  }

  /** Sends the next queued message. */
  void sendNext() {
    if (sending || letters.isEmpty()) {
      return;
    }
    sending = true;
    if (model.connection == Connection.LIVE) {
      remarkAll("");
    }
    if (unconfirmed == null) {
      send(letters.element());
    } else {
      model.use(model.client.encrypted().plain().isStored(unconfirmed), this::resolve, this::wait);
    }
  }

  /** Sends a message again if it did not arrive the first time. */
  private void resolve(boolean isStored) {
    unconfirmed = null;
    if (isStored) {
      Letter letter = letters.remove();
      letter.chat().remove(letter.entry());
      finishAndSendNext();
    } else {
      send(letters.element());
    }
  }

  private void send(Letter letter) {
    model.use(
        model.client.send(letter.chat().recipient, letter.message()),
        sent -> sent(letters.remove(), sent),
        this::failed);
  }

  private void sent(Letter letter, Sent sent) {
    Entry entry = letter.entry();
    boolean isExpected = sent.isEncrypted() || letter.chat().isChannel();
    letter.chat().encrypted = sent.isEncrypted();
    letter.chat().remove(entry);
    // The content again, since the upload of a file has completed its description.
    letter.chat().arrived(entry.sent(sent.receipt(), letter.message().content(), !isExpected));
    if (!sent.excluded().isEmpty()) {
      model.listener.excluded(sent.excluded());
    }
    finishAndSendNext();
  }

  private void finishAndSendNext() {
    sending = false;
    sendNext();
  }

  private void failed(Throwable failure) {
    boolean isBusy = failure instanceof ApiException refusal && BUSY.contains(refusal.code());
    if (failure instanceof UnconfirmedException lost) {
      unconfirmed = lost.id();
    }
    if (isBusy
        || failure instanceof UnconfirmedException
        || failure instanceof UnreachableException) {
      wait(failure);
    } else {
      Letter letter = letters.remove();
      letter.chat().remove(letter.entry());
      model.listener.refused(letter.chat(), letter.message(), failure);
      finishAndSendNext();
    }
  }

  private void wait(Throwable failure) {
    sending = false;
    remarkAll(failure instanceof ApiException ? "the node is busy" : "waits for a connection");
  }

  private void remarkAll(String reason) {
    letters.forEach(letter -> letter.chat().remark(letter.entry(), reason));
  }
}
