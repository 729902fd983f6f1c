package dev.parley.client.chat;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.Markup;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatNotes.Note;
import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Delivery;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.files.FileClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends texts and changes. Thread-safe. */
final class ChatWriter {

  private static final int MAX_CHATS = 1_024;

  private final EncryptedClient client;
  private final FileClient files;
  private final ChatReader reader;
  private final ChatNotes notes;
  private final Address self;

  /** The {@link EncryptedClient#connection} during which a dialog was last searched for a timer. */
  private final Map<Recipient, Long> timerChecked =
      Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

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
                    to,
                    message.files(),
                    text,
                    message.isEncrypted(),
                    all -> send(to, message, all)));
  }

  /** Sends a text with the chat's timer, and with the id of the user's previous one. */
  private Future<Written> send(Recipient to, Outgoing message, List<Attachment> uploaded) {
    AtomicReference<Content.Text> text = new AtomicReference<>();
    Function<Duration, Draft> compose =
        timer -> {
          text.set(
              message
                  .content()
                  .withFiles(uploaded)
                  .withTimer(timer)
                  .withPrevious(notes.read(to).previous()));
          return text.get().toDraft();
        };
    return (message.isEncrypted()
            ? sendEncrypted(to, compose, message.concern())
            : sendUnencrypted(to, compose, message.concern()))
        .compose(
            sent ->
                note(
                        to,
                        note ->
                            text.get().timer().isZero()
                                ? note.withPrevious(previous(sent.receipt()))
                                : note)
                    .compose(noted -> listIfOwn(to))
                    .map(new Written(sent, text.get())));
  }

  private Future<Sent> sendEncrypted(
      Recipient to, Function<Duration, Draft> compose, WriteConcern concern) {
    Delivery delivery = new Delivery(concern, 0, false);
    return to instanceof Recipient.Group
        ? client.send(to, compose, delivery)
        : currentTimer(to)
            .compose(timer -> client.send(to, none -> compose.apply(timer), delivery));
  }

  private Future<Sent> sendUnencrypted(
      Recipient to, Function<Duration, Draft> compose, WriteConcern concern) {
    return timer(to)
        .compose(timer -> client.plain().compute(() -> compose.apply(timer)))
        .compose(draft -> client.sendUnencrypted(to, draft, concern));
  }

  /** The timer of a dialog. After one search, the events of a connection bring each new one. */
  private Future<Duration> currentTimer(Recipient dialog) {
    long connection = client.connection();
    return connection != 0 && timerChecked.getOrDefault(dialog, 0L) == connection
        ? client.plain().compute(() -> notes.read(dialog).duration())
        : timer(dialog).onSuccess(timer -> timerChecked.put(dialog, connection));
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
   * Sends a reaction, an edit or a delete. Nodes keep it for as long as its target, and those who
   * may read that can read it.
   */
  Future<Sent> change(Recipient chat, Content change, List<MessageState> targets) {
    Future<Sent> done =
        change instanceof Content.Delete
            ? sendDeletes(chat, targets)
            : sendChange(chat, change, targets.get(0));
    return done.compose(
        sent ->
            change instanceof Content.Reaction
                ? Future.succeededFuture(sent)
                : reader.readBack(chat).map(sent));
  }

  private Future<Sent> sendChange(Recipient chat, Content change, MessageState target) {
    Draft draft =
        change
            .toDraft()
            .with(Directive.until(Math.min(target.view().disappearsAt(), Directive.MAX_UNTIL)));
    return client.send(
        chat,
        timer -> draft,
        new Delivery(WriteConcern.COMMITTED, target.lastOwnChange(), target.message().isShared()));
  }

  /**
   * The user's own texts are erased by the nodes. Those of others are deleted by clients, on an
   * admin's word.
   */
  private Future<Sent> sendDeletes(Recipient chat, List<MessageState> targets) {
    Map<Boolean, List<Posted>> byOwn =
        targets.stream()
            .map(MessageState::message)
            .collect(Collectors.partitioningBy(text -> text.author().equals(self)));
    Future<Sent> done =
        byOwn.get(true).isEmpty()
            ? Future.succeededFuture()
            : new Eraser(client, chat, byOwn.get(true)).erase();
    for (Map.Entry<Boolean, List<Posted>> byShared :
        byOwn.get(false).stream().collect(Collectors.groupingBy(Posted::isShared)).entrySet()) {
      Draft draft =
          new Content.Delete(byShared.getValue().stream().map(Posted::id).toList()).toDraft();
      done =
          done.compose(
              before ->
                  client.send(
                      chat,
                      timer -> draft,
                      new Delivery(WriteConcern.COMMITTED, 0, byShared.getKey())));
    }
    return done;
  }

  Future<Sent> react(Recipient chat, Hash id, String emoji) {
    return target(chat, id, Actions::react, "you cannot react to this message")
        .compose(target -> change(chat, new Content.Reaction(id, emoji), List.of(target.state())));
  }

  Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup) {
    return target(chat, id, Actions::edit, "you cannot edit this message")
        .compose(
            target ->
                text.isEmpty() && target.files().isEmpty()
                    ? Future.failedFuture(new Malformed("text", "must not be empty without a file"))
                    : change(chat, new Content.Edit(id, text, markup), List.of(target.state())));
  }

  Future<Sent> delete(Recipient chat, Collection<Hash> ids) {
    List<Hash> targets = ids.stream().distinct().toList();
    List<ChatMessage> found = new ArrayList<>();
    Future<Content> checked = client.plain().compute(() -> new Content.Delete(targets));
    for (Hash id : targets) {
      checked =
          checked.compose(
              delete ->
                  target(chat, id, Actions::delete, "you cannot delete this message")
                      .map(found::add)
                      .map(delete));
    }
    return checked.compose(
        delete -> {
          List<Attachment> own =
              found.stream().filter(ChatMessage::own).flatMap(one -> one.files().stream()).toList();
          List<MessageState> states = found.stream().map(ChatMessage::state).toList();
          return withdraw(chat, own).compose(done -> change(chat, delete, states));
        });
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
                  .send(
                      chat,
                      none -> timer.toDraft(),
                      new Delivery(WriteConcern.COMMITTED, replacedTs, false))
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
        null,
        sent.isShared(),
        content instanceof Content.Delete && !sent.isEncrypted()
            ? Directive.erases(content.targets())
            : Directive.NONE);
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
                                    .anyMatch(
                                        one ->
                                            one.content() instanceof Content.Timer
                                                && !one.isSilent());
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

  /** A device has to look again once it has the keys that it lacks. */
  private Future<Note> noteTimers(Recipient dialog, List<ReadMessage> read, long checkedTo) {
    return client
        .keys()
        .status()
        .map(
            status ->
                status instanceof KeyStatus.Ready && read.stream().noneMatch(ChatWriter::mayBeTimer)
                    ? checkedTo
                    : 0)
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

  private static boolean mayBeTimer(ReadMessage read) {
    return read.isSilent()
        && read.protection().equals(new Protection.Unreadable(Protection.Reason.WAITING));
  }
}
