package dev.parley.client.chat;

import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Markup;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatNotes.Note;
import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.files.FileClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Sends texts and changes. Thread-safe. */
final class ChatWriter {

  private final EncryptedClient client;
  private final FileClient files;
  private final ChatReader reader;
  private final ChatNotes notes;
  private final Address self;

  /** A text that was sent, with the items that were added to it. */
  record Written(Sent sent, Content.Text content) {}

  ChatWriter(EncryptedClient client, FileClient files, ChatReader reader) {
    this.client = client;
    this.files = files;
    this.reader = reader;
    this.notes = reader.notes();
    this.self = client.plain().address();
  }

  /** Sends a text, after its files. */
  Future<Written> send(Recipient to, Outgoing message) {
    if (message.files().isEmpty()) {
      return message.text().isEmpty()
          ? Future.failedFuture(new Malformed("text", "must not be empty without a file"))
          : send(to, message, List.of());
    }
    return client
        .plain()
        .compute(message::content)
        .compose(
            text ->
                files.send(
                    to, message.files(), text, message.fallback(), all -> send(to, message, all)));
  }

  /** Sends a text with the chat's timer, and with the id of the user's previous one. */
  private Future<Written> send(Recipient to, Outgoing message, List<Attachment> uploaded) {
    return timer(to)
        .compose(
            timer ->
                client
                    .plain()
                    .compute(
                        () ->
                            message
                                .content()
                                .withFiles(uploaded)
                                .withTimer(timer)
                                .withPrevious(notes.read(to).previous())))
        .compose(
            text ->
                client
                    .send(to, text.toDraft(), message.concern(), message.fallback())
                    .compose(
                        sent ->
                            note(to, note -> note.withPrevious(previous(sent.receipt())))
                                .compose(noted -> listIfOwn(to))
                                .map(new Written(sent, text))));
  }

  /** The user's own dialog is listed from the first note on. */
  private Future<Void> listIfOwn(Recipient chat) {
    return chat instanceof Recipient.Peer peer && peer.address().equals(self)
        ? reader.rows().accept(chat).compose(accepted -> reader.devices().syncIfDue())
        : Future.succeededFuture();
  }

  private static Content.Previous previous(Receipt receipt) {
    return new Content.Previous(receipt.key(), receipt.ts());
  }

  /** It never fails: the message is sent, whatever happens here. */
  private Future<Note> note(Recipient chat, UnaryOperator<Note> change) {
    return client.plain().compute(() -> notes.change(chat, change)).otherwiseEmpty();
  }

  /**
   * Sends a reaction, an edit or a delete.
   *
   * @param replacedTs the signed time of the user's last change of its target, or 0
   */
  Future<Sent> change(Recipient chat, Content change, long replacedTs) {
    return client
        .send(chat, change.toDraft(), WriteConcern.COMMITTED, Fallback.NONE, replacedTs)
        .compose(
            sent ->
                change instanceof Content.Reaction
                    ? Future.succeededFuture(sent)
                    : reader.readBack(chat).map(sent));
  }

  Future<Sent> react(Recipient chat, Hash id, String emoji) {
    return target(chat, id, Actions::react, "you cannot react to this message")
        .compose(
            target ->
                change(chat, new Content.Reaction(id, emoji), target.state().lastOwnChange()));
  }

  Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup) {
    return target(chat, id, Actions::edit, "you cannot edit this message")
        .compose(
            target ->
                text.isEmpty() && target.files().isEmpty()
                    ? Future.failedFuture(new Malformed("text", "must not be empty without a file"))
                    : change(
                        chat, new Content.Edit(id, text, markup), target.state().lastOwnChange()));
  }

  Future<Sent> delete(Recipient chat, Collection<Hash> ids) {
    List<Hash> targets = ids.stream().distinct().toList();
    List<Attachment> own = new ArrayList<>();
    Future<Content> checked = client.plain().compute(() -> new Content.Delete(targets));
    for (Hash id : targets) {
      checked =
          checked.compose(
              delete ->
                  target(chat, id, Actions::delete, "you cannot delete this message")
                      .map(target -> target.own() && own.addAll(target.files()))
                      .map(delete));
    }
    return checked.compose(delete -> withdraw(chat, own).compose(done -> change(chat, delete, 0)));
  }

  /** Call it before the delete, which erases the ids of the files. */
  Future<Void> withdraw(Recipient chat, List<Attachment> own) {
    return files.withdraw(chat, own);
  }

  /** The message, if other clients would accept what the user wants to do with it. */
  Future<ChatMessage> target(
      Recipient chat, Hash id, Predicate<Actions> isAllowed, String refusal) {
    return reader
        .find(chat, id)
        .map(
            found -> {
              ChatMessage message =
                  found.orElseThrow(
                      () -> new Malformed("the message " + id + " was not found in this chat"));
              if (!isAllowed.test(message.state().actions())) {
                throw new Malformed(
                    message.deletedBy() == null ? refusal : "this message was deleted");
              }
              return message;
            });
  }

  Future<Receipt> setTimer(Recipient chat, Duration duration) {
    if (chat instanceof Recipient.Group group) {
      return client.plain().groups().setTimer(group.chat(), duration);
    }
    return checkTimer(chat)
        .compose(
            known -> {
              Content.Timer timer = new Content.Timer(duration);
              long replacedTs = known.timer() == null ? 0 : known.timer().ts();
              return client
                  .send(chat, timer.toDraft(), WriteConcern.COMMITTED, Fallback.NONE, replacedTs)
                  .compose(
                      sent ->
                          reader
                              .rows()
                              .accept(chat)
                              .compose(
                                  accepted ->
                                      note(
                                          chat,
                                          note ->
                                              note.withTimer(posted(sent, timer), reader.nowMs())))
                              .compose(noted -> reader.devices().syncIfDue())
                              .map(sent.receipt()));
            });
  }

  /** A message that the user has sent, as the rules see it. */
  Posted posted(Sent sent, Content content) {
    Receipt receipt = sent.receipt();
    boolean isText = content instanceof Content.Text;
    return new Posted(
        receipt.key(),
        self,
        receipt.ts(),
        receipt.hlc(),
        isText,
        sent.isEncrypted(),
        content,
        receipt.ts(),
        null);
  }

  Future<Duration> timer(Recipient chat) {
    return chat instanceof Recipient.Group group
        ? client.groupTimer(group.chat())
        : checkTimer(chat).map(Note::duration);
  }

  /** Reads what was written in a dialog since the last check, back to the newest timer. */
  private Future<Note> checkTimer(Recipient dialog) {
    return client
        .plain()
        .compute(() -> notes.read(dialog))
        .compose(
            note -> {
              long fromMs = Hlc.physicalMs(note.timerCheckedTo());
              return checkTimer(
                  dialog,
                  new MessageFilter(PageFetch.PAGE, null, fromMs, Long.MAX_VALUE, false),
                  0,
                  PageFetch.MAX_REQUESTS);
            });
  }

  private Future<Note> checkTimer(
      Recipient dialog, MessageFilter filter, long newestBefore, int left) {
    return client
        .plain()
        .messages(dialog, filter)
        .compose(
            page -> {
              long newest =
                  page.messages().stream().mapToLong(Message::hlc).reduce(newestBefore, Math::max);
              return client
                  .open(dialog, worthOpening(page.messages()))
                  .compose(
                      read -> {
                        boolean isDone =
                            page.next() == null
                                || left == 1
                                || read.stream()
                                    .anyMatch(one -> one.content() instanceof Content.Timer);
                        return noteTimers(dialog, read, isDone ? newest : 0)
                            .compose(
                                note ->
                                    isDone
                                        ? Future.succeededFuture(note)
                                        : checkTimer(
                                            dialog, filter.next(page.next()), newest, left - 1));
                      });
            });
  }

  /** Those that may be timers, and the user's newest text. */
  private List<Message> worthOpening(List<Message> newestFirst) {
    Predicate<Message> isText = message -> message.type() == Content.Type.TEXT.number();
    return Stream.concat(
            newestFirst.stream().filter(isText.negate()),
            newestFirst.stream().filter(isText).filter(text -> text.author().equals(self)).limit(1))
        .toList();
  }

  /** A device that lacks the user's keys has to look again once it has them. */
  private Future<Note> noteTimers(Recipient dialog, List<ReadMessage> read, long checkedTo) {
    return client
        .keys()
        .status()
        .map(status -> status instanceof KeyStatus.Ready ? checkedTo : 0)
        .compose(
            checked ->
                client
                    .plain()
                    .compute(
                        () ->
                            notes.change(
                                dialog,
                                note ->
                                    note.with(read, self, reader.nowMs())
                                        .withTimerCheckedTo(checked))));
  }
}
