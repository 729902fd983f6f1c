package dev.parley.client.chat;

import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.Procedures;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.Sent;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.files.FileProgress;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.StorageException;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * Sends the texts and changes of a {@link ChatModel}, and keeps them while there is no connection,
 * also for the next program. Use it on the model's thread.
 */
final class Outbox {

  private static final int MAX_WAITING = 100;

  /** The limit of queued messages with files, which may have temporary copies. */
  private static final int MAX_FILES = 10;

  private final ChatModel model;
  private final ChatClient client;
  private final Procedures procedures;
  private final OutboxStore store;
  private final List<OutboxLetter> letters = new ArrayList<>();

  /** The end of the last work on the store. Letters are stored in their order. */
  private Future<?> stored = Future.succeededFuture();

  /** Whether the letters of earlier programs are here. They go first. */
  private boolean isLoaded = true;

  /**
   * @param sent null if an earlier attempt or another program has sent it
   * @param message null if the store does not show it
   */
  private record Outcome(Sent sent, ChatMessage message) {}

  Outbox(ChatModel model) {
    this.model = model;
    this.client = model.client;
    this.procedures = client.encrypted().plain().procedures();
    this.store = new OutboxStore(client.storage());
  }

  /** Takes over what earlier programs have not sent. */
  void load() {
    isLoaded = false;
    Future<List<OutboxLetter>> earlier =
        inOrder(
            () -> store.load((letter, cause) -> model.execute(() -> tellRefused(letter, cause))));
    model.use(
        earlier,
        this::loaded,
        failure -> {
          model.listener.failed(failure);
          loaded(List.of());
        });
  }

  private void loaded(List<OutboxLetter> earlier) {
    isLoaded = true;
    Set<Hash> known = letters.stream().map(letter -> letter.id).collect(Collectors.toSet());
    letters.addAll(0, earlier.stream().filter(letter -> !known.contains(letter.id)).toList());
    earlier.forEach(letter -> show(letter.chat));
    sendNext();
  }

  private <T> Future<T> inOrder(Callable<T> work) {
    Future<T> done = stored.transform(before -> procedures.spawn(work));
    stored = done;
    return done;
  }

  /** Completes when the store has all letters that were added so far. */
  Future<?> stored() {
    return stored;
  }

  int size() {
    return letters.size();
  }

  /**
   * Sends a text or a change; returns false if too many are waiting already.
   *
   * @param text null for a change
   */
  boolean add(Chat chat, Outgoing text, Content content) {
    byte[] id = new byte[Hash.LENGTH];
    SharedRandom.INSTANCE.nextBytes(id);
    OutboxLetter letter =
        new OutboxLetter(
            store, Hash.of(id), chat.recipient, client.reader().nowMs(), text, content);
    long withFiles = letters.stream().filter(other -> !other.uploads().isEmpty()).count();
    if (size() >= MAX_WAITING || !letter.uploads().isEmpty() && withFiles >= MAX_FILES) {
      return false;
    }
    letter.saved = inOrder(() -> ChatReader.tryToFetch(() -> store.add(letter)));
    letters.add(letter);
    chat.accepted |= text != null;
    show(chat.recipient);
    retry();
    return true;
  }

  private void show(Recipient chat) {
    model
        .chats
        .with(chat)
        .setPending(letters.stream().filter(letter -> letter.chat.equals(chat)).toList());
  }

  /** Tries again to send what waits for a connection, or for the key of a peer. */
  void retry() {
    letters.forEach(letter -> letter.isWaiting = false);
    sendNext();
  }

  private void sendNext() {
    Set<OutboxLetter.Lane> lanes = new HashSet<>();
    for (OutboxLetter letter : List.copyOf(letters)) {
      if (isLoaded
          && lanes.add(letter.lane())
          && letters.contains(letter)
          && !letter.isSending
          && !letter.isWaiting) {
        send(letter);
      }
    }
  }

  private void send(OutboxLetter letter) {
    letter.isSending = true;
    if (model.connection == ChatModel.Connection.LIVE && !letter.waitsForKey) {
      remarkLane(letter, "");
    }
    letter.uploads().forEach(file -> showProgress(letter, file));
    model.use(
        letter.saved.transform(saved -> procedures.spawn(() -> deliver(letter))),
        outcome -> sent(letter, outcome),
        failure -> failed(letter, failure));
  }

  /** It runs as a procedure. */
  private Outcome deliver(OutboxLetter letter) {
    while (true) {
      try {
        Sent sent =
            letter.text == null
                ? client.writer().change(letter.chat, letter.content, letter)
                : client
                    .writer()
                    .resume(letter.chat, (Content.Text) letter.content, letter.text, letter);
        ChatReader.tryToFetch(() -> store.remove(letter));
        Hash id = letter.first == null ? null : letter.first.id(model.self);
        return new Outcome(
            sent,
            letter.text == null ? null : client.reader().view().find(letter.chat, id).orElse(null));
      } catch (OutboxStore.Taken taken) {
        if (taken.isSent) {
          return new Outcome(null, null);
        }
      } catch (ApiException refusal) {
        letter.isJoinLost = client.reader().sync.isLostJoin(letter.chat, refusal);
        throw refusal;
      }
    }
  }

  private void sent(OutboxLetter letter, Outcome outcome) {
    Chat chat = model.chats.with(letter.chat);
    letters.remove(letter);
    if (outcome.message != null) {
      chat.arrived(outcome.message.withoutGap());
      chat.encrypted = !(outcome.message.protection() instanceof Protection.None);
    } else if (letter.content instanceof Content.Timer timer) {
      chat.timer = timer.duration();
    } else if (letter.text == null) {
      chat.keepChange(letter);
    }
    show(letter.chat);
    model.loader.reload(chat);
    if (outcome.sent != null && !outcome.sent.excluded().isEmpty() && letter.text != null) {
      model.listener.excluded(outcome.sent.excluded());
    }
    sendNext();
  }

  private void failed(OutboxLetter letter, Throwable failure) {
    letter.isSending = false;
    if (!letters.contains(letter)) {
      // It was cancelled meanwhile.
      return;
    }
    letter.waitsForKey = failure instanceof NoEncryptionException;
    if (letter.waitsForKey) {
      wait(letter, "waits until they have a key");
      model.listener.waitsForKey(model.chats.with(letter.chat));
    } else if (failure instanceof UnconfirmedException
        || failure instanceof UnreachableException
        || failure instanceof ClosedException) {
      wait(letter, "waits for a connection");
    } else if (failure instanceof StorageException) {
      wait(letter, "waits until the storage works again");
      model.listener.failed(failure);
    } else if (failure instanceof ApiException && letter.isJoinLost) {
      wait(letter, "waits until the node knows that you are a member");
    } else if (ApiException.hasCode(failure, "stale_timestamp")) {
      wait(letter, "waits until this machine's clock is right");
    } else if (Retries.isTemporary(failure) || ApiException.hasCode(failure, "moved_on")) {
      wait(letter, "the node is busy");
    } else {
      drop(letter);
      tellRefused(letter, failure);
      sendNext();
    }
  }

  private void wait(OutboxLetter letter, String remark) {
    letter.isWaiting = true;
    remarkLane(letter, remark);
  }

  private void remarkLane(OutboxLetter first, String remark) {
    letters.stream()
        .filter(letter -> letter.lane().equals(first.lane()))
        .forEach(letter -> letter.remark = remark);
    show(first.chat);
  }

  private void drop(OutboxLetter letter) {
    letters.remove(letter);
    show(letter.chat);
    model.use(inOrder(() -> ChatReader.tryToFetch(() -> store.remove(letter))), removed -> {});
  }

  private void tellRefused(OutboxLetter letter, Throwable failure) {
    Chat chat = model.chats.with(letter.chat);
    // The reason may be that the user is no longer in the group.
    model.rows.update(chat);
    if (letter.text == null) {
      model.listener.refusedChange(chat, letter.content, failure);
    } else {
      model.listener.refused(chat, letter.text, failure);
    }
  }

  /** Draws again only when the words change. */
  private void showProgress(OutboxLetter letter, FileUpload file) {
    List<FileUpload> all = letter.uploads();
    String which = all.size() == 1 ? "" : " " + (all.indexOf(file) + 1) + " of " + all.size();
    AtomicReference<String> shown = new AtomicReference<>("");
    file.onProgress(
        progress -> {
          String verb = progress.stage() == FileProgress.Stage.SENDING ? "sending" : "encrypting";
          String remark = verb + which + ": " + progress.percent() + " %";
          if (!remark.equals(shown.getAndSet(remark))) {
            model.execute(() -> showProgress(letter, remark));
          }
        });
  }

  private void showProgress(OutboxLetter letter, String remark) {
    if (letter.isSending && letters.contains(letter)) {
      letter.remark = remark;
      show(letter.chat);
    }
  }

  /** See {@link ChatModel#cancel}. */
  boolean cancel(Chat chat) {
    List<OutboxLetter> own =
        letters.stream().filter(letter -> letter.chat.equals(chat.recipient)).toList();
    Set<OutboxLetter.Lane> keyless =
        own.stream()
            .filter(letter -> letter.waitsForKey)
            .map(OutboxLetter::lane)
            .collect(Collectors.toSet());
    List<OutboxLetter> cancelled =
        own.stream()
            .filter(letter -> !letter.uploads().isEmpty() || keyless.contains(letter.lane()))
            .toList();
    for (OutboxLetter letter : cancelled) {
      letter.uploads().forEach(client.files()::cancel);
      // An upload that is on its way leaves the queue when it fails. A text that may be stored
      // stays.
      if (letter.first == null && !(letter.isSending && !letter.uploads().isEmpty())) {
        drop(letter);
      }
    }
    sendNext();
    return !cancelled.isEmpty();
  }
}
