package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.CONFLICT;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.Chunks;
import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.Sent;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.content.SendConditions;
import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Delivery;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.files.FileClient;
import dev.parley.client.http.Results.ReceiptImpl;
import dev.parley.client.http.Results.SentImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredChat;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The start of the client's send path, for texts and for changes such as edits and reactions.
///
/// It checks that the user may send the content, uploads attachments, and passes a draft to
/// [EncryptedClient]. The message is stored locally once a node has acknowledged it. A text that
/// must be signed again for a retry references its first attempt, so that readers deduplicate it.
/// Thread-safe; the methods block.
final class ChatWriter {

  private static final int MAX_CHATS = 1_024;

  /// How often one call may sign a text again after the node's response was lost.
  private static final int MAX_ATTEMPTS = 8;

  final MentionHints hints;

  private final EncryptedClient client;
  private final FileClient files;
  private final DevicesClient devices;
  private final ChatReader reader;
  private final History history;
  private final Address self;

  /// The [EncryptedClient#connection] during which a dialog was last searched for a timer.
  private final Map<Recipient, Long> timerChecked =
      Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

  /// Tracks the signed attempts of a message that a node may have stored, so that readers can
  /// deduplicate retries.
  static class Attempts {

    /// Bounds the attempts during a long outage. The oldest repeat is dropped, which the node has
    /// reported as missing before each later one.
    private static final int MAX_TRACKED = 64;

    /// The attempts, oldest first. A repeat of a text references the first.
    volatile List<Repeats.Attempt> all = List.of();

    /// Returns the callback for the records of one more attempt. Each replaces the previous one,
    /// since a request is signed anew only if the node has refused it.
    final Consumer<Message> next(Content content) {
      List<Repeats.Attempt> earlier = new ArrayList<>(all);
      if (earlier.size() == MAX_TRACKED) {
        earlier.remove(1);
      }
      return record ->
          signed(
              content,
              Stream.concat(earlier.stream(), Stream.of(Repeats.Attempt.of(record))).toList());
    }

    /// Called before each signed attempt is sent. Throwing aborts the send.
    ///
    /// @param content the content, including the ids and keys of its files
    void signed(Content content, List<Repeats.Attempt> attempts) {
      all = attempts;
    }
  }

  ChatWriter(ChatReader reader, FileClient files, DevicesClient devices) {
    this.client = reader.client;
    this.files = files;
    this.devices = devices;
    this.reader = reader;
    this.hints = new MentionHints(reader);
    this.history = reader.storage.history();
    this.self = client.plain().address();
  }

  /// Sends a text, unless an earlier attempt has reached a node.
  ///
  /// @param text the original text, or the one that earlier attempts have signed
  /// @param how the attachments, the write concern, and whether to encrypt
  void resume(Recipient to, Content.Text text, Outgoing how, Attempts attempts) {
    if (attempts.all.isEmpty()) {
      sendWithFiles(to, text, how, attempts);
    } else if (findArrived(to, attempts).isEmpty()) {
      send(to, text, how, attempts);
    } else {
      hints.send(to, text, attempts.all.getFirst().id(self));
    }
  }

  /// Returns the id of an earlier attempt that the device or the node has stored. A message must
  /// not be encrypted again unless there is none, since the chat may have new readers. Fails if the
  /// node does not respond, or becomes unreachable before the device has fetched the copy that it
  /// needs for re-upload.
  private Optional<Hash> findArrived(Recipient to, Attempts attempts) {
    List<Hash> ids = attempts.all.stream().map(attempt -> attempt.id(self)).toList();
    Optional<Hash> arrived = findStored(to, ids);
    if (arrived.isEmpty() || history.has(to.chat(self), arrived.get())) {
      return arrived;
    }
    RuntimeException failure = ChatReader.tryToFetch(() -> reader.find(to, arrived.get()));
    if (Retries.isTemporary(failure)) {
      throw failure;
    }
    // Checks again, since the node may have been restored from a backup in the meantime.
    return findStored(to, ids);
  }

  private Optional<Hash> findStored(Recipient to, List<Hash> ids) {
    return ids.stream()
        .filter(id -> history.has(to.chat(self), id))
        .findFirst()
        .or(() -> reader.sync.storedAtNode(ids).stream().findFirst());
  }

  /// Uploads the attachments of a text, and then sends the text.
  Sent send(Recipient to, Outgoing message, Attempts attempts) {
    return sendWithFiles(to, message.content(), message, attempts);
  }

  private Sent sendWithFiles(Recipient to, Content.Text text, Outgoing message, Attempts attempts) {
    if (!message.files().isEmpty()) {
      return await(
          files.send(
              to,
              message.files(),
              text,
              message.isEncrypted(),
              // Sends in a new procedure, since sending blocks and the upload may complete on an
              // event loop.
              uploaded ->
                  client
                      .plain()
                      .procedures()
                      .spawn(() -> send(to, text.withFiles(uploaded), message, attempts))));
    } else if (text.text().isEmpty()) {
      throw new MalformedException("text", "must not be empty without a file");
    }
    return send(to, text, message, attempts);
  }

  /// Sends a text whose attachments are already uploaded.
  ///
  /// @param how the write concern, and whether to encrypt
  Sent send(Recipient to, Content.Text text, Outgoing how, Attempts attempts) {
    Sent sent = deliver(to, text, how, attempts);
    hints.send(to, text, sent.receipt().key());
    if (to instanceof Recipient.Peer peer && peer.address().equals(self)) {
      // Accepts the note-to-self dialog, so that it appears in the chat list once it has a message.
      accept(to);
    }
    return sent;
  }

  private Sent deliver(Recipient to, Content.Text text, Outgoing how, Attempts attempts) {
    for (int left = MAX_ATTEMPTS; ; left--) {
      try {
        return attempt(to, text, how, attempts);
      } catch (UnconfirmedException lost) {
        boolean needsNewSignature =
            ApiException.hasCode(lost.getCause(), "stale_timestamp")
                || ApiException.hasCode(lost.getCause(), "moved_on");
        if (!needsNewSignature || left == 1) {
          throw lost;
        }
        Optional<Sent> arrived = confirm(to, attempts, lost);
        if (arrived.isPresent()) {
          return arrived.get();
        }
      }
    }
  }

  /// Returns the result of the attempt that has arrived, if any. Throws `lost` if that stays
  /// unknown, or if the device cannot fetch the attempt.
  private Optional<Sent> confirm(Recipient to, Attempts attempts, UnconfirmedException lost) {
    Optional<Hash> arrived;
    try {
      arrived = findArrived(to, attempts);
    } catch (RuntimeException e) {
      lost.addSuppressed(e);
      throw lost;
    }
    return arrived.map(id -> {
      FullMessage stored = history.find(to.chat(self), id);
      if (stored == null) {
        throw lost;
      }
      return sentAs(stored.read());
    });
  }

  private static Sent sentAs(ReadMessage stored) {
    Message record = stored.record();
    return new SentImpl(
        new ReceiptImpl(
            record.key(), record.chat(), record.signed().originTs(), record.hlc(), "known"),
        !(stored.protection() instanceof Protection.None),
        stored.isShared(),
        List.of());
  }

  /// Sends a text with a timer, and with the id of the user's previous one. A text that was written
  /// to disappear keeps its timer, even if the chat has none by now.
  private Sent attempt(Recipient to, Content.Text text, Outgoing how, Attempts attempts) {
    Repeats.Attempt first = attempts.all.isEmpty() ? null : attempts.all.getFirst();
    Duration known = knownTimer(to, text, how);
    Function<Duration, Draft> compose =
        ofGroup -> {
          requireMayWrite(to);
          return draft(to, text.withTimer(known == null ? ofGroup : known), first);
        };
    Consumer<Message> note = attempts.next(text);
    return post(
        to,
        onSigned ->
            how.isEncrypted()
                ? client.send(
                    to, compose, new Delivery(how.concern(), 0, false, note.andThen(onSigned)))
                : client.sendUnencrypted(
                    to, compose.apply(known), how.concern(), note.andThen(onSigned)));
  }

  /// Refuses a text from a read-only member of a channel. Nodes would accept it, but no client
  /// would show it.
  private void requireMayWrite(Recipient to) {
    if (to instanceof Recipient.Group group
        && isReadOnly(client.knownGroupState(group.chat()))
        && isReadOnly(await(client.readGroup(group.chat())))) {
      throw new RefusedException(NOT_ALLOWED, "only admins can write in this channel");
    }
  }

  private boolean isReadOnly(@Nullable GroupState state) {
    return state != null
        && state.membership(self).isMember()
        && !state.requireGroup().mayWrite(state.membership(self).role());
  }

  /// Returns the timer for a text; null if the timer must come from the group ops that the text is
  /// encrypted for.
  private @Nullable Duration knownTimer(Recipient to, Content.Text text, Outgoing how) {
    if (!text.timer().isZero()) {
      return text.timer();
    }
    return to instanceof Recipient.Group && how.isEncrypted() ? null : currentTimer(to);
  }

  /// @param first the first attempt, if the text is a repeat
  private Draft draft(Recipient to, Content.Text text, Repeats.@Nullable Attempt first) {
    Content.Previous previous =
        history
            .lastLastingText(to.chat(self), self)
            .map(last -> new Content.Previous(last.id(), last.ts()))
            .orElse(null);
    if (first == null) {
      return text.withPrevious(previous).toDraft();
    }
    Draft repeat = Repeats.naming(first, text.withPrevious(previous).toDraft());
    return PaddedContent.excess(repeat) > 0 ? Repeats.naming(first, text.toDraft()) : repeat;
  }

  /// Runs a send request, and stores the last signed attempt locally.
  private Sent post(Recipient to, Function<Consumer<Message>, Future<Sent>> request) {
    AtomicReference<Message> signed = new AtomicReference<>();
    Sent sent = reader.sync.inGroup(to, () -> await(request.apply(signed::set)));
    // Storing is best-effort: the message is already sent, and the next sync would fetch it.
    ChatReader.tryToFetch(
        () -> reader.sync.sent(to, requireNonNull(signed.get()).withHlc(sent.receipt().hlc())));
    return sent;
  }

  private Sent post(
      Recipient to, Draft draft, long replacedTs, boolean isTargetShared, Consumer<Message> check) {
    return post(
        to,
        onSigned ->
            client.send(
                to,
                _ -> draft,
                new Delivery(
                    WriteConcern.COMMITTED, replacedTs, isTargetShared, check.andThen(onSigned))));
  }

  /// Makes the peer of a dialog a contact, on all of the user's devices.
  private void accept(Recipient dialog) {
    long nowMs = reader.nowMs();
    reader.storage.shared().addAccepted(List.of(new DeviceMap.Accepted(dialog, 0, nowMs)), nowMs);
    await(devices.syncIfDue());
  }

  /// Sends any content but a text, such as a reaction, an edit, a delete or a timer.
  ///
  /// @return null if an earlier attempt has arrived
  /// @throws RefusedException if other clients would ignore the change
  @Nullable Sent change(Recipient chat, Content change, Attempts attempts) {
    Consumer<Message> check = attempts.next(change);
    if (change instanceof Content.Delete) {
      return delete(
          chat,
          change.targets().stream().distinct().map(id -> deletable(chat, id, attempts)).toList(),
          check);
    } else if (findArrived(chat, attempts).isPresent()) {
      // Skips the retry, which would undo what another device has changed since the first attempt.
      return null;
    } else if (change instanceof Content.Timer timer) {
      return setTimer(chat, timer, check);
    } else if (!change.type().isChange()) {
      return post(chat, change.toDraft(), 0, false, check);
    }
    Hash id = change.targets().getFirst();
    String verb = change instanceof Content.Vote ? "vote on" : "react to";
    ChatMessage target =
        change instanceof Content.Edit
            ? target(chat, id, Actions::edit, "you cannot edit this message")
            : target(chat, id, Actions::react, "you cannot " + verb + " this message");
    if (change instanceof Content.Vote vote
        && !target.vote(vote.options()).pollHash().equals(vote.pollHash())) {
      throw new RefusedException(CONFLICT, "this poll has changed");
    }
    if (change instanceof Content.Edit && change.text().isEmpty() && target.files().isEmpty()) {
      throw new MalformedException("text", "must not be empty without a file");
    }
    // A change is retained as long as its target, and is readable by the same users.
    Draft draft =
        Drafts.withDirective(
            change.toDraft(),
            Directive.until(Math.min(target.view().disappearsAt(), Directive.MAX_UNTIL)));
    return post(
        chat, draft, target.lastOwnChange(change.type()), target.posted().isShared(), check);
  }

  Content.Vote voteOn(Recipient chat, Hash id, List<Integer> options) {
    return target(chat, id, Actions::react, "you cannot vote on this message").vote(options);
  }

  /// Finds the target of a delete, tolerating that an earlier attempt has already deleted it.
  private ChatMessage deletable(Recipient chat, Hash id, Attempts attempts) {
    return target(
        chat,
        id,
        actions -> actions.delete() || !attempts.all.isEmpty(),
        "you cannot delete this message");
  }

  /// Finds the target of a change, and refuses an action that other clients would ignore.
  ChatMessage target(Recipient chat, Hash id, Predicate<Actions> isAllowed, String refusal) {
    ChatMessage message =
        reader
            .find(chat, id)
            .orElseThrow(() ->
                new RefusedException(
                    NOT_FOUND, "the message " + id + " was not found in this chat"));
    if (!isAllowed.test(message.actions())) {
      throw message.deletedBy() == null
          ? new RefusedException(NOT_ALLOWED, refusal)
          : new RefusedException(NOT_FOUND, "this message was deleted");
    }
    return message;
  }

  /// Deletes messages. Nodes erase the user's own texts, whereas an admin's delete of other users'
  /// texts is enforced by clients.
  private @Nullable Sent delete(
      Recipient chat, List<ChatMessage> targets, Consumer<Message> check) {
    List<ChatMessage> own = targets.stream().filter(ChatMessage::own).toList();
    // Withdraws the files first, since the delete erases their ids.
    await(files.withdraw(chat, own.stream().flatMap(text -> text.files().stream()).toList()));
    List<FullMessage> texts =
        own.stream()
            .map(text -> history.find(chat.chat(self), text.id()))
            .filter(Objects::nonNull)
            .toList();
    // The texts are erased last, so that an interrupted delete can be retried.
    List<Hash> ids =
        Stream.of(
                texts.stream().flatMap(text -> history.editsOf(chat.chat(self), text).stream()),
                texts.stream().flatMap(text -> text.ids().stream()),
                targets.stream().filter(text -> !text.own()).map(ChatMessage::id))
            .flatMap(Function.identity())
            .toList();
    Sent sent = postDeletes(chat, ids, false, check);
    if (sent != null && own.size() < targets.size()) {
      requireRole(chat, targets, sent.receipt().hlc());
    }
    return sent;
  }

  /// Nodes cannot check an admin's delete, and readers silently ignore one whose author has lost
  /// the role in the meantime.
  private void requireRole(Recipient chat, List<ChatMessage> deleted, long hlc) {
    ChatReader.tryToFetch(() -> await(client.readGroup(chat.chat(self))));
    ChatFacts facts = reader.sync.facts(chat, _ -> false);
    Predicate<ChatMessage> isAllowed =
        text ->
            facts.people().isSamePerson(text.author(), self)
                || facts.wasAdmin(self, Math.max(hlc, text.posted().hlc()));
    if (!deleted.stream().allMatch(isAllowed)) {
      throw new RefusedException(NOT_ALLOWED, "only admins can delete the messages of others");
    }
  }

  /// Signs copies of the deletes of other users' texts. See [PurgedDeletes].
  void copyDeletes(Recipient group, List<FullMessage> texts) {
    List<Hash> ids = texts.stream().flatMap(text -> text.ids().stream()).distinct().toList();
    postDeletes(group, ids, true, _ -> {});
  }

  private @Nullable Sent postDeletes(
      Recipient chat, List<Hash> ids, boolean areCopies, Consumer<Message> check) {
    Sent sent = null;
    for (List<Hash> some : Chunks.of(ids, Limits.DIRECTIVE_ENTRIES)) {
      Draft delete = Drafts.erasure(new Content.Delete(some, areCopies));
      sent =
          post(
              chat,
              onSigned ->
                  client
                      .plain()
                      .send(
                          chat,
                          delete,
                          WriteConcern.COMMITTED,
                          0,
                          SendConditions.NONE,
                          check.andThen(onSigned))
                      .map(receipt -> new SentImpl(receipt, false, false, List.of())));
    }
    return sent;
  }

  private Sent setTimer(Recipient chat, Content.Timer timer, Consumer<Message> check) {
    if (!(chat instanceof Recipient.Peer dialog)) {
      return new SentImpl(
          await(client.plain().groups().setTimer(chat.chat(self), timer.duration())),
          false,
          false,
          List.of());
    }
    long replacedTs = findTimer(dialog).map(Posted::ts).orElse(0L);
    long nowMs = reader.nowMs();
    // Marks the dialog as accepted, since only the timers of contacts are synced to other devices.
    reader.storage.shared().addAccepted(List.of(new DeviceMap.Accepted(dialog, 0, nowMs)), nowMs);
    Sent sent = post(chat, timer.toDraft(), replacedTs, false, check);
    await(devices.syncIfDue());
    return sent;
  }

  /// Fetches the disappearing-message timer of a chat from the node.
  Duration timer(Recipient chat) {
    return chat instanceof Recipient.Peer dialog
        ? durationOf(findTimer(dialog))
        : await(client.groupTimer(chat.chat(self)));
  }

  /// Like [#timer], but searches a dialog only once per connection, since the event stream delivers
  /// later changes.
  private Duration currentTimer(Recipient chat) {
    long connection = client.connection();
    if (chat instanceof Recipient.Peer dialog
        && connection != 0
        && timerChecked.getOrDefault(dialog, 0L) == connection) {
      return durationOf(reader.knownTimer(dialog));
    }
    Duration timer = timer(chat);
    timerChecked.put(chat, connection);
    return timer;
  }

  /// Syncs a dialog back to its newest timer message, or to the already stored history.
  private Optional<Posted> findTimer(Recipient.Peer dialog) {
    StoredChat known = reader.storage.chats().get(dialog);
    Position searched = known.hasBeginning ? new Position(known.completeTo, 0) : Position.START;
    reader.catchUp(
        dialog,
        false,
        25,
        () ->
            history.timers(dialog.chat(self)).stream()
                .findFirst()
                .map(timer -> Position.of(timer.hlc(), timer.id()))
                .orElse(searched)
                .orLater(searched));
    return reader.knownTimer(dialog);
  }

  static Duration durationOf(Optional<Posted> timer) {
    return timer.map(set -> ((Content.Timer) set.content()).duration()).orElse(Duration.ZERO);
  }
}
