package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.ChatModel.Connection;
import dev.parley.client.ApiException;
import dev.parley.client.Attachment;
import dev.parley.client.Draft;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.FileUpload;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.protocol.Hash;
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

  private final EncryptedClient client;
  private final ChatModel model;
  private final ScreenCallbacks answers;
  private final Queue<Letter> letters = new ArrayDeque<>();

  private boolean sending;

  /** The id of the first queued message if it may already be stored, otherwise null. */
  private Hash unconfirmed;

  /**
   * A queued message.
   *
   * @param file null for none
   */
  private record Letter(Chat chat, Entry entry, FileUpload file, Fallback fallback) {}

  Outbox(EncryptedClient client, ChatModel model, ScreenCallbacks answers) {
    this.client = client;
    this.model = model;
    this.answers = answers;
  }

  /**
   * Sends a text, or a file; returns false if too many are waiting already.
   *
   * @param file null for none
   */
  boolean send(Chat chat, String text, FileUpload file, Fallback fallback) {
    boolean isFull =
        letters.size() >= MAX_WAITING
            || file != null
                && letters.stream().filter(letter -> letter.file() != null).count() >= MAX_FILES;
    if (isFull) {
      return false;
    }
    Attachment attachment = file == null ? null : file.file();
    Entry entry = chat.send(text, client.plain().nowMs(), model.self, attachment);
    letters.add(new Letter(chat, entry, file, fallback));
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
      answers.use(client.plain().isStored(unconfirmed), this::resolve, this::wait);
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
    Recipient to = letter.chat().recipient;
    String text = letter.entry().text();
    WriteConcern concern = WriteConcern.ACCEPTED;
    answers.use(
        letter.file() == null
            ? client.send(to, Draft.text(text), concern, letter.fallback())
            : client.send(to, letter.file(), text, concern, letter.fallback()),
        sent -> sent(letters.remove(), sent),
        this::failed);
  }

  private void sent(Letter letter, Sent sent) {
    Entry entry = letter.entry();
    boolean isExpected = sent.isEncrypted() || letter.chat().isChannel();
    letter.chat().encrypted = sent.isEncrypted();
    letter.chat().remove(entry);
    letter
        .chat()
        .arrived(
            new Entry(
                sent.receipt().hlc(),
                sent.receipt().key(),
                sent.receipt().ts(),
                entry.author(),
                entry.text(),
                isExpected ? "" : "not encrypted",
                letter.file() == null ? null : letter.file().file(),
                null));
    if (!sent.excluded().isEmpty()) {
      model.notice = sent.excluded().size() + " in this group have no key and can't read it.";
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
      giveBack(letters.remove(), failure);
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

  /** Puts a refused message back into the input line, so that the user can edit it. */
  private void giveBack(Letter letter, Throwable failure) {
    Chat chat = letter.chat();
    chat.remove(letter.entry());
    if (chat.input.isEmpty()) {
      chat.input.replace(letter.entry().text());
    }
    model.notice =
        failure instanceof NoEncryptionException refused
            ? "Not sent: "
                + model.names.of(refused.users().get(0))
                + " has no key. /unencrypted before the text sends it unencrypted."
            : "Not sent. " + ScreenCallbacks.text(failure);
  }
}
