package dev.parley.client.chat;

import dev.parley.client.ApiException;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileProgress;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Sends messages and changes one after the other, and keeps them while there is no connection. */
final class Outbox {

  private static final int MAX_WAITING = 100;

  /** The limit of queued messages with files, which may have temporary copies. */
  private static final int MAX_FILES = 10;

  private static final Set<String> BUSY =
      Set.of("rate_limited", "overloaded", "unavailable", "store_timeout", "moved_on");

  private final ChatModel model;
  private final Deque<Letter> letters = new ArrayDeque<>();

  /** Those whose peer has no key. They wait apart, so that they hold up no other chat. */
  private final List<Letter> parked = new ArrayList<>();

  private boolean retriesParked;
  private boolean sending;

  /** The id of the first queued message if it may already be stored, otherwise null. */
  private Hash unconfirmed;

  private sealed interface Letter {
    Chat chat();
  }

  private record Text(Chat chat, Entry entry, Outgoing message) implements Letter {}

  /**
   * @param files to withdraw first
   */
  private record Change(
      Chat chat, Posted change, List<MessageState> targets, List<Attachment> files)
      implements Letter {}

  Outbox(ChatModel model) {
    this.model = model;
  }

  /** Sends a message; returns false if too many are waiting already. */
  boolean send(Chat chat, Outgoing message) {
    boolean isFull =
        letters.size() + parked.size() >= MAX_WAITING
            || !message.files().isEmpty()
                && letters.stream()
                        .filter(
                            letter -> letter instanceof Text it && !it.message.files().isEmpty())
                        .count()
                    >= MAX_FILES;
    if (isFull) {
      return false;
    }
    letters.add(new Text(chat, chat.send(message.content()), message));
    retry();
    return true;
  }

  /**
   * Sends a reaction, edit, delete or timer; returns false if too many messages are waiting
   * already.
   *
   * @param targets the messages that it changes
   */
  boolean change(Chat chat, Content content, List<MessageState> targets) {
    return change(chat, content, targets, List.of());
  }

  /** The same for a delete, with the user's files to withdraw. */
  boolean change(Chat chat, Content content, List<MessageState> targets, List<Attachment> files) {
    if (letters.size() + parked.size() >= MAX_WAITING) {
      return false;
    }
    Posted change =
        chat.changes.unsent(
            content, targets.stream().mapToLong(MessageState::lastOwnChange).max().orElse(0));
    chat.changes.addPending(change);
    letters.add(new Change(chat, change, targets, files));
    retry();
    return true;
  }

  /** Sends what is queued. Those who had no key may have one now, and their messages come first. */
  void retry() {
    retriesParked = true;
    sendNext();
  }

  private void sendNext() {
    if (retriesParked && !sending && unconfirmed == null) {
      retriesParked = false;
      while (!parked.isEmpty()) {
        letters.addFirst(parked.remove(parked.size() - 1));
      }
    }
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
      withdraw(letters.remove());
      finishAndSendNext();
    } else {
      send(letters.element());
    }
  }

  /** Removes what was shown of a message while it waited. */
  private void withdraw(Letter letter) {
    if (letter instanceof Text text) {
      text.chat.remove(text.entry);
    } else if (letter instanceof Change it) {
      it.chat.changes.removePending(it.change, null);
    }
  }

  private void send(Letter letter) {
    ChatWriter writer = model.client.writer();
    Recipient to = letter.chat().recipient;
    if (letter instanceof Text text) {
      text.message.files().forEach(file -> showProgress(text, file));
      model.use(writer.send(to, text.message), written -> sent(text, written), this::failed);
    } else if (letter instanceof Change it && it.change.content() instanceof Content.Timer timer) {
      model.use(
          writer.setTimer(to, timer.duration()),
          receipt -> {
            it.chat.timer = timer.duration();
            sent(it, null);
          },
          this::failed);
    } else if (letter instanceof Change it) {
      Content content = it.change.content();
      model.use(
          writer.withdraw(to, it.files).compose(done -> writer.change(to, content, it.targets)),
          sent -> sent(it, writer.posted(sent, content)),
          this::failed);
    }
  }

  /** Draws again only when the words change. */
  private void showProgress(Text letter, FileUpload file) {
    List<FileUpload> all = letter.message.files();
    String which = all.size() == 1 ? "" : " " + (all.indexOf(file) + 1) + " of " + all.size();
    AtomicReference<String> shown = new AtomicReference<>("");
    file.onProgress(
        progress -> {
          String verb = progress.stage() == FileProgress.Stage.SENDING ? "sending" : "encrypting";
          String remark = verb + which + ": " + progress.percent() + " %";
          if (!remark.equals(shown.getAndSet(remark))) {
            model.execute(() -> remark(letter, remark));
          }
        });
  }

  private void remark(Text letter, String remark) {
    if (letters.peek() == letter) {
      letter.chat.remark(letter.entry, remark);
    }
  }

  /** See {@link ChatModel#cancel}. */
  boolean cancel(Chat chat) {
    parked.stream().filter(letter -> letter.chat() == chat).forEach(this::withdraw);
    boolean found = parked.removeIf(letter -> letter.chat() == chat);
    for (Letter letter : List.copyOf(letters)) {
      if (letter instanceof Text text && text.chat == chat && !text.message.files().isEmpty()) {
        found = true;
        text.message.files().forEach(model.client.files()::cancel);
        // One that is on its way leaves the queue when it fails.
        if (letters.peek() != letter || !sending && unconfirmed == null) {
          letters.removeIf(other -> other == letter);
          withdraw(letter);
        }
      }
    }
    return found;
  }

  private void sent(Change letter, Posted stored) {
    letters.remove();
    letter.chat.changes.removePending(letter.change, stored);
    finishAndSendNext();
  }

  private void sent(Text letter, ChatWriter.Written written) {
    letters.remove();
    Chat chat = letter.chat;
    Sent sent = written.sent();
    Posted stored = model.client.writer().posted(sent, written.content());
    model.client.reader().ledger(chat.recipient).addText(stored);
    chat.encrypted = sent.isEncrypted();
    chat.remove(letter.entry);
    chat.arrived(Entry.stored(chat.changes.stateOf(stored), null, !sent.isEncrypted()));
    if (written.content().replyTo() != null) {
      chat.changes.apply(List.of(written.content().replyTo()));
    }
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
    } else if (failure instanceof NoEncryptionException) {
      park(letters.remove());
      finishAndSendNext();
    } else {
      Letter letter = letters.remove();
      withdraw(letter);
      if (letter instanceof Text text) {
        model.listener.refused(text.chat, text.message, failure);
      } else if (letter instanceof Change it) {
        model.listener.refusedChange(it.chat, it.change.content(), failure);
      }
      finishAndSendNext();
    }
  }

  private void park(Letter letter) {
    parked.add(letter);
    if (letter instanceof Text text) {
      text.chat.remark(text.entry, "waits until they have a key");
    }
    model.listener.waitsForKey(letter.chat());
  }

  private void wait(Throwable failure) {
    sending = false;
    remarkAll(failure instanceof ApiException ? "the node is busy" : "waits for a connection");
  }

  private void remarkAll(String reason) {
    for (Letter letter : letters) {
      if (letter instanceof Text text) {
        text.chat.remark(text.entry, reason);
      }
    }
  }
}
