package dev.parley.client.chat;

import dev.parley.client.ApiException;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.LiveEvent.NewIdentity;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatModel.Connection;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.Protection;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.ReadPosition;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import java.util.Optional;

/** Applies live events to the model, one at a time. */
final class LiveFeed {

  private static final long LATE_MS = 10_000;

  private final ChatModel model;
  private final Loader loader;

  /** Null before the start. */
  private volatile ReadStream<ChatEvent> events;

  LiveFeed(ChatModel model) {
    this.model = model;
    this.loader = model.loader;
  }

  void start() {
    events = model.client.events();
    events
        .pause()
        .exceptionHandler(failure -> model.use(Future.succeededFuture(failure), this::ended))
        .handler(event -> model.use(Future.succeededFuture(event), this::receive))
        .fetch(1);
  }

  void stop() {
    if (events != null) {
      events.handler(null);
    }
  }

  private void ended(Throwable failure) {
    boolean isOut = failure instanceof ApiException refusal && refusal.code().equals("not_invited");
    model.connection = isOut ? Connection.NOT_INVITED : Connection.OFFLINE;
    model.listener.failed(failure);
  }

  private void receive(ChatEvent event) {
    events.fetch(1);
    if (event instanceof ChatEvent.Received it) {
      show(it.message());
    } else if (event instanceof ChatEvent.Changed it) {

      model.chats.find(it.change().chat()).ifPresent(chat -> changed(chat, it.change()));
    } else if (event instanceof ChatEvent.KeysArrived it) {
      model.chats.find(it.chat()).ifPresent(this::opened);
    } else if (event instanceof ChatEvent.Failed it) {
      model.listener.failed(it.cause());
    } else if (event instanceof ChatEvent.Other it) {
      show(it.event());
    }
    model.listener.applied(event);
  }

  private void opened(Chat chat) {
    loader.reload(chat);
    loader.loadTimer(chat);
  }

  /** A change is not unread. Only the line about a new timer moves its chat up. */
  private void changed(Chat chat, ChatMessage change) {
    if (change.content() instanceof Content.Timer) {
      chat.arrived(change);
      loader.loadTimer(chat);
    } else {
      loader.reload(chat);
    }
    loader.learnNames(change.users());
  }

  private void show(LiveEvent event) {
    if (event instanceof LiveEvent.ReadPosition read) {
      model.chats.find(read.chat()).ifPresent(chat -> show(chat, read));
    } else if (event instanceof LiveEvent.Typing typing) {
      model.typists.began(typing);
    } else if (event instanceof GroupChange change) {
      changed(change);
    } else if (event instanceof NewIdentity changed) {
      loader.learnNameAgain(changed.identity().author());
      model.sendWaiting();
    } else if (event instanceof Rejected rejected) {
      model.listener.rejectedEvent(rejected.reason());
    } else if (event instanceof Interrupted) {
      model.connection = Connection.OFFLINE;
      loader.refresh();
    } else if (event instanceof Ready) {
      connected();
    }
  }

  private void connected() {
    model.connection = Connection.LIVE;
    model.listener.connected();
    model.use(model.client.encrypted().keys().check(), this::keysChecked);
    loader.refresh();
    loader.askStatus();
    Chat open = model.chats.open();
    if (open != null) {
      loader.loadNewest(open);
    }
    model.sendWaiting();
  }

  private void keysChecked(KeyStatus status) {
    // The check has fetched the user's identity, with the name.
    loader.learnNameAgain(model.self);
    model.listener.keysChecked(status);
  }

  private void show(ChatMessage arrived) {
    boolean isKnown = model.chats.find(arrived.chat()).isPresent();
    Chat chat = model.chats.with(arrived.chat());
    chat.arrived(arrived);
    model.rows.update(chat);
    if (arrived.isLate() || chat.entries.stream().anyMatch(ChatMessage::missingBefore)) {
      // It may be what other messages have missed or quote.
      loader.reload(chat);
    }

    model.typists.arrived(arrived);
    chat.encrypted = !(arrived.protection() instanceof Protection.None);
    loader.learnNames(arrived.users());
    loader.learnMissingName(arrived.author());
    if (!isKnown) {
      chat.accepted = arrived.own();
      loader.refresh();
    }
    if (arrived.own()) {
      chat.accepted = true;
    } else if (chat == model.chats.open() && model.listener.isReading(chat)) {
      loader.markAllRead(chat);
    } else if (arrived.hlc() >= chat.joined) {
      model.requests.announce(chat);
      if (arrived.mentionsUser() && !chat.isRequest()) {
        model.listener.mentioned(chat);
      }
    }
  }

  private void show(Chat chat, LiveEvent.ReadPosition read) {
    if (read.reader().equals(model.self)) {
      if (!chat.accepted && chat.recipient instanceof Recipient.Group) {
        // Reading a group accepts it, so its members are no strangers any more.
        model.requests.checkAll();
      }
      chat.readUpTo = Math.max(chat.readUpTo, read.position());
      model.rows.update(chat);
    } else if (chat.recipient instanceof Recipient.Peer) {
      chat.peerRead = new ReadPosition(read.position(), read.timeMs());
    }
  }

  private void changed(GroupChange change) {
    Recipient group = new Recipient.Group(change.op().chat());
    Optional<Chat> known = model.chats.find(group);
    if (change.isOfNetwork() && known.isEmpty()) {
      return;
    }
    if (known.filter(chat -> chat.accepted).isPresent()) {
      model.requests.checkAll();
    }
    if (change.standing() == null) {
      known.ifPresent(this::left);
    } else {
      Chat chat = model.chats.with(group);
      model.mayLackMessages |= mayRevealMessages(change.op());
      if (known.isEmpty()) {
        chat.accepted = change.op().author().equals(model.self);
        loader.refresh();
      } else if (change.op().target().equals(model.self)) {
        // The node knows whether this is a new membership, which has to be accepted again.
        loader.refresh();
      }
      if (!chat.accepted
          && change.op().type() == OpType.ADD
          && change.op().target().equals(model.self)) {
        model.requests.announce(chat);
      }
      chat.activity = Math.max(chat.activity, Hlc.physicalMs(change.op().hlc()));
      loader.loadGroup(chat);
    }
  }

  /** No event has brought what was written while the node lacked the user's add, or a late op. */
  private boolean mayRevealMessages(MemberOp op) {
    return op.target().equals(model.self)
        || model.client.reader().nowMs() - Hlc.physicalMs(op.hlc()) > LATE_MS;
  }

  private void left(Chat chat) {
    model.rows.update(chat);
    if (chat == model.chats.open()) {
      model.listener.removed(chat);
    } else {
      model.chats.remove(chat);
    }
  }
}
