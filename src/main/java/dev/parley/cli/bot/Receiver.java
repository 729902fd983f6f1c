package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;

import dev.parley.cli.shell.Printable;
import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.content.Content;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.http.Retries;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Consumes the bot's event stream: turns incoming messages into [Updates], and tracks the bot's
/// groups. Blocking, and confined to one thread.
final class Receiver {

  /// How often the cursor is saved. Handling events is idempotent, so a replay after a restart is
  /// harmless.
  private static final Duration SAVE_EVERY = Duration.ofSeconds(10);

  private static final Duration CHECK_EVERY = Duration.ofSeconds(10);

  private static final long STORAGE_RETRY_MS = 30_000;
  private static final int PAGE = 100;
  private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);

  private final ChatClientImpl client;
  private final Secrets secrets;
  private final Updates updates;
  private final Document saved;
  private final InstantSource clock;

  /// The cursor of the latest event, which further events may share.
  private @Nullable String cursor;

  private Instant savedAt = Instant.EPOCH;
  private boolean isInterrupted;

  /// Whether the stream has skipped events. It is persistent, since the cursor moves on meanwhile.
  private final Document hasGap;

  /// The groups whose titles may have changed. They are checked in batches, since resolving a group
  /// for each op would let a member stall the bot.
  private final Set<Hash> changed = new LinkedHashSet<>();

  private Instant checkedAt = Instant.EPOCH;

  Receiver(
      ChatClientImpl client, Document root, Secrets secrets, Updates updates, InstantSource clock) {
    this.client = client;
    this.secrets = secrets;
    this.updates = updates;
    this.saved = root.child("cursor");
    this.hasGap = root.child("has gap");
    this.clock = clock;
    client.encrypted().ephemeral().subscribe(Press.TYPE);
    this.cursor = saved.text().isEmpty() ? null : saved.text();
  }

  @Nullable String cursor() {
    return cursor;
  }

  /// Handles an event, retrying while the disk is full. Returns whether the bot's groups may have
  /// changed.
  boolean handle(ChatEvent event) throws InterruptedException {
    while (true) {
      try {
        boolean groupsMayHaveChanged = tryToHandle(event);
        return checkChanged() || groupsMayHaveChanged;
      } catch (StorageException e) {
        if (!e.isTemporary()) {
          throw e;
        }
        LOG.warn("Event stream interrupted; retrying: {}", e.getMessage());
        Thread.sleep(STORAGE_RETRY_MS);
      }
    }
  }

  private boolean tryToHandle(ChatEvent event) {
    noteCursor(event.cursor());
    switch (event) {
      case ChatEvent.Received it -> onMessage(it.message());
      case ChatEvent.Decrypted it -> onMessage(it.message());
      case ChatEvent.Changed it -> onMessage(it.change());
      case ChatEvent.Failed it ->
          LOG.warn(
              "An event was skipped (chat: {}): {}",
              it.chat(),
              Printable.of(it.cause().toString()));
      case ChatEvent.Other it -> {
        return handle(it.event());
      }
      case ChatEvent.KeysArrived _, ChatEvent.Control _, ChatEvent.NotAllowed _ -> {}
    }
    return false;
  }

  private void noteCursor(@Nullable String next) {
    if (next == null || next.equals(cursor)) {
      return;
    }
    if (Duration.between(savedAt, clock.instant()).abs().compareTo(SAVE_EVERY) >= 0) {
      saved.set(cursor == null ? next : cursor);
      savedAt = clock.instant();
    }
    cursor = next;
  }

  private void onMessage(ChatMessage message) {
    client
        .skipped()
        .tryRun(message.chat().chat(client.address()), message.id(), () -> queue(message));
  }

  /// Queues a message as an update. Messages from bots are ignored, to prevent reply loops.
  private void queue(ChatMessage message) {
    Content content = message.content();
    boolean isUpdate =
        content instanceof Content.Text
            || content instanceof Content.Edit
            || content instanceof Content.Vote;
    if (isUpdate && !message.own() && await(client.bots(List.of(message.author()))).isEmpty()) {
      updates.add(message);
    }
  }

  private void onPress(Recipient chat, Message record) {
    client.skipped().tryRun(record.chat(), record.key(), () -> queuePress(chat, record));
  }

  private void queuePress(Recipient chat, Message record) {
    client
        .encrypted()
        .ephemeral()
        .open(record)
        .flatMap(content -> Press.of(record, content))
        .ifPresent(press -> updates.add(chat, record.key(), press));
  }

  /// Queues the presses that the stream has skipped. The client fetches only stored messages again.
  private void fetchMissedPresses(List<Recipient> chats) {
    long sinceMs = clock.instant().minus(Updates.LIFETIME).toEpochMilli();
    boolean isComplete = true;
    for (Recipient chat : chats) {
      try {
        client
            .encrypted()
            .ephemeral()
            .since(chat, sinceMs)
            .forEach(record -> onPress(chat, record));
      } catch (ApiException | UnreachableException | UntrustedResponseException e) {
        isComplete &= !Retries.isTemporary(e);
      }
    }
    if (isComplete) {
      hasGap.delete();
    }
  }

  private boolean handle(LiveEvent event) {
    switch (event) {
      case NewMessageImpl press -> onPress(press.chat(), press.message());
      case LiveEvent.Resync _ -> hasGap.set(true);
      case LiveEvent.Interrupted lost when !isInterrupted -> {
        isInterrupted = true;
        LOG.warn("Event stream interrupted; retrying: {}", Printable.of(lost.reason()));
      }
      case LiveEvent.Ready _ -> {
        isInterrupted = false;
        checkAllChats();
        return true;
      }
      case GroupChangeImpl change when !change.isOfNetwork() -> {
        Hash group = change.op().chat();
        if (change.standing() == null
            || secrets.group(group).filter(Secrets.Group::isMember).isEmpty()) {
          check(group);
          return true;
        }
        changed.add(group);
      }
      default -> {}
    }
    return false;
  }

  /// Checks the changed groups if a check is due, and returns whether one ran.
  private boolean checkChanged() {
    if (changed.isEmpty()
        || Duration.between(checkedAt, clock.instant()).abs().compareTo(CHECK_EVERY) < 0) {
      return false;
    }
    changed.forEach(this::check);
    changed.clear();
    checkedAt = clock.instant();
    return true;
  }

  private void checkAllChats() {
    List<Recipient> chats = new ArrayList<>();
    Set<Hash> groups = new LinkedHashSet<>();
    secrets.joined().forEach(group -> groups.add(group.chat()));
    String after = null;
    do {
      ReadResult<ConversationPage> answer =
          await(client.conversations(PAGE, after).otherwiseEmpty());
      if (answer == null) {
        // The connection is lost. The groups are checked again after reconnecting.
        return;
      }
      answer.page().conversations().stream()
          .filter(one -> one.peer() == null)
          .forEach(one -> groups.add(one.chat()));
      answer.page().conversations().forEach(one -> chats.add(one.recipient()));
      after = answer.page().next();
    } while (after != null && groups.size() < Secrets.MAX_GROUPS);
    groups.forEach(this::check);
    if (!hasGap.text().isEmpty()) {
      fetchMissedPresses(chats);
    }
  }

  private void check(Hash group) {
    GroupDetails details;
    try {
      details = await(client.group(group));
    } catch (ApiException | UnreachableException | UntrustedResponseException e) {
      if (ApiException.hasCode(e, "not_member")) {
        noteRemoved(group);
      } else {
        LOG.warn(
            "The group {} cannot be read: {}", group, Printable.of(String.valueOf(e.getMessage())));
      }
      return;
    }
    if (details.members().containsKey(client.address())) {
      secrets.noteMember(group, details.title());
    } else {
      noteRemoved(group);
    }
  }

  private void noteRemoved(Hash group) {
    secrets
        .group(group)
        .filter(Secrets.Group::isMember)
        .ifPresent(left -> LOG.warn("The bot is no longer in {}", Printable.quoted(left.title())));
    secrets.noteRemoved(group);
  }
}
