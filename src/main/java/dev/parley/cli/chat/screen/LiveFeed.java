package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.ChatModel.Connection;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.LiveEvent.NewIdentity;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.history.HistoryClient;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.ReadPosition;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import java.util.List;

/** Applies live events to the model, one at a time. */
final class LiveFeed {

  private final EncryptedClient client;
  private final HistoryClient history;
  private final ChatModel model;
  private final ScreenCallbacks answers;
  private final Loader loader;
  private final Outbox outbox;
  private final Runnable bell;
  private final ReadStream<LiveEvent> events;

  LiveFeed(
      EncryptedClient client,
      HistoryClient history,
      ChatModel model,
      ScreenCallbacks answers,
      Loader loader,
      Outbox outbox,
      Runnable bell) {
    this.client = client;
    this.history = history;
    this.model = model;
    this.answers = answers;
    this.loader = loader;
    this.outbox = outbox;
    this.bell = bell;
    this.events = client.plain().events();
  }

  void start() {
    events
        .pause()
        .exceptionHandler(
            failure ->
                answers.use(
                    Future.failedFuture(failure),
                    none -> {},
                    refused -> {
                      model.connection = Connection.OFFLINE;
                      model.notice = ScreenCallbacks.text(refused);
                    }))
        .handler(this::receive)
        .fetch(1);
  }

  void stop() {
    events.handler(null);
  }

  /** Decrypts an event, and requests the next one after this one is shown. */
  private void receive(LiveEvent event) {
    Future<List<ReadMessage>> read =
        client
            .note(event)
            .compose(
                noted ->
                    event instanceof NewMessage arrived
                        ? history.open(arrived.chat(), List.of(arrived.message()))
                        : Future.succeededFuture(List.of()));
    answers.use(
        read,
        messages -> {
          show(event, messages);
          events.fetch(1);
        },
        failure -> {
          model.notice = ScreenCallbacks.text(failure);
          events.fetch(1);
        });
  }

  private void show(LiveEvent event, List<ReadMessage> messages) {
    if (event instanceof NewMessage arrived) {
      boolean givesKeys = messages.stream().anyMatch(ReadMessage::givesKeys);
      model
          .chats
          .find(arrived.chat())
          .filter(chat -> givesKeys || chat.waitsForKey())
          .ifPresent(loader::decryptAgain);
      messages.stream().filter(read -> !read.isSilent()).forEach(read -> show(arrived, read));
    } else if (event instanceof LiveEvent.ReadPosition read) {
      model.chats.find(read.chat()).ifPresent(chat -> show(chat, read));
    } else if (event instanceof GroupChange change) {
      changed(change);
    } else if (event instanceof NewIdentity changed) {
      model.names.forget(changed.identity().author());
      loader.learnNames(List.of(changed.identity().author()));
    } else if (event instanceof Rejected rejected) {
      model.notice = "The node sent something with a wrong signature: " + rejected.reason();
    } else if (event instanceof Interrupted) {
      model.connection = Connection.OFFLINE;
      loader.refresh();
    } else if (event instanceof Ready) {
      connected();
    }
  }

  private void connected() {
    model.connection = Connection.LIVE;
    model.notice = "";
    answers.use(
        client.keys().check().map(ScreenCallbacks::text),
        advice -> model.notice = advice.isEmpty() ? model.notice : advice);
    loader.refresh();
    loader.askStatus();
    Chat open = model.chats.open();
    if (open != null) {
      loader.loadNewest(open);
    }
    outbox.sendNext();
  }

  private void show(NewMessage arrived, ReadMessage read) {
    boolean isKnown = model.chats.find(arrived.chat()).isPresent();
    Chat chat = model.chats.with(arrived.chat());
    chat.arrived(Entry.of(read));
    chat.noteRequest(read, model.self);
    chat.encrypted = !(read.protection() instanceof Protection.None);
    loader.learnNames(List.of(read.message().author()));
    if (!isKnown) {
      chat.accepted = arrived.own();
      loader.refresh();
    }
    if (arrived.own()) {
      chat.accepted = true;
      chat.unread = 0;
    } else if (chat == model.chats.open() && chat.place == null && model.showsMessages()) {
      loader.markAllRead(chat);
    } else {
      chat.unread++;
      if (chat.accepted && !model.chats.isBlocked(chat)) {
        bell.run();
      }
    }
  }

  private void show(Chat chat, LiveEvent.ReadPosition read) {
    if (read.reader().equals(model.self)) {
      chat.readUpTo = Math.max(chat.readUpTo, read.position());
      if (chat.loaded && chat.newestReceived(model.self) <= read.position()) {
        chat.unread = 0;
      }
    } else if (chat.recipient instanceof Recipient.Peer) {
      chat.peerRead = new ReadPosition(read.position(), read.timeMs());
    }
  }

  private void changed(GroupChange change) {
    Recipient group = new Recipient.Group(change.op().chat());
    if (change.standing() == null) {
      model.chats.find(group).ifPresent(this::left);
    } else {
      if (model.chats.find(group).isEmpty()) {
        loader.refresh();
      }
      Chat chat = model.chats.with(group);
      chat.activity = Math.max(chat.activity, Hlc.physicalMs(change.op().hlc()));
      loader.loadMembers(chat);
    }
  }

  private void left(Chat chat) {
    if (chat == model.chats.open()) {
      model.notice = "You are no longer in this group.";
    } else {
      model.chats.remove(chat);
    }
  }
}
