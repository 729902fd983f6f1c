package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.history.Kept;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * What a device notes about each chat, also without a history. Several processes may use the store
 * at the same time. The methods block.
 */
final class ChatNotes {

  private static final int MAX_CHATS = 4_096;
  private static final int NOTE_BYTES = 3 * Hash.LENGTH + 5 * Long.BYTES;
  private static final Hash NO_ID = Hash.of(new byte[Hash.LENGTH]);

  private final DeviceStore store;
  private final DeviceMap shared;
  private final Address self;
  private final LongSupplier clock;

  /**
   * @param previous the user's last text that does not disappear, or null
   * @param timer the message that sets the timer of a dialog, or null. Nodes drop it after a while.
   * @param timerCheckedTo the hlc up to which the dialog was searched for timers
   * @param historyCheckedTo the hlc up to which the history knows all changes; 0 if it is empty
   */
  record Note(Content.Previous previous, Posted timer, long timerCheckedTo, long historyCheckedTo) {

    static final Note NONE = new Note(null, null, 0, 0);

    Note withPrevious(Content.Previous text) {
      return previous != null && previous.ts() >= text.ts()
          ? this
          : new Note(text, timer, timerCheckedTo, historyCheckedTo);
    }

    Note withTimer(Posted message, long nowMs) {
      Posted latest =
          ChatTimer.latest(timer == null ? List.of(message) : List.of(timer, message), nowMs)
              .orElse(null);
      return new Note(previous, latest, timerCheckedTo, historyCheckedTo);
    }

    Note withTimerCheckedTo(long hlc) {
      return new Note(previous, timer, Math.max(hlc, timerCheckedTo), historyCheckedTo);
    }

    Note withHistoryCheckedTo(long hlc) {
      return new Note(previous, timer, timerCheckedTo, Math.max(hlc, historyCheckedTo));
    }

    /** A copy that knows of the user's texts and of the timers among these messages. */
    Note with(Collection<ReadMessage> messages, Address self, long nowMs) {
      Note note = this;
      for (ReadMessage read : messages) {
        Message message = read.message();
        if (message.type() == Content.Type.TEXT.number()
            && message.author().equals(self)
            && !Kept.of(read, nowMs).posted().hasDisappeared(Long.MAX_VALUE)) {
          note =
              note.withPrevious(new Content.Previous(message.key(), message.signed().originTs()));
        } else if (message.type() == Content.Type.TIMER.number() && message.kind() == ChatKind.DM) {
          note = note.withTimer(Kept.of(read, nowMs).posted(), nowMs);
        }
      }
      return note;
    }

    Duration duration() {
      return timer == null ? Duration.ZERO : ((Content.Timer) timer.content()).duration();
    }
  }

  ChatNotes(DeviceStore store, DeviceMap shared, Address self, LongSupplier clock) {
    this.shared = shared;
    this.clock = clock;
    this.store = store;
    this.self = self;
  }

  Note read(Recipient chat) {
    byte[] stored = store.read().view();
    Note note = decode(stored, find(stored, chat.chat(self)));
    return chat instanceof Recipient.Peer peer
        ? shared
            .read()
            .timer(peer.address())
            .map(timer -> note.withTimer(timer, clock.getAsLong()))
            .orElse(note)
        : note;
  }

  /** Changes a note if the disk allows it: a full one must not keep the user from chatting. */
  Note change(Recipient chat, UnaryOperator<Note> change) {
    Hash id = chat.chat(self);
    Note before = read(chat);
    Note after = change.apply(before);
    if (!Arrays.equals(encode(id, before), encode(id, after))) {
      try {
        store.update(stored -> changed(stored.view(), id, change));
      } catch (UncheckedIOException e) {
        // What it would have noted is looked up at the node again.
      }
    }
    // Strangers must not be able to fill the map.
    if (after.timer != null
        && chat instanceof Recipient.Peer peer
        && shared.read().isAccepted(chat, 0)) {
      shared.addTimer(peer.address(), after.timer, clock.getAsLong());
    }
    return after;
  }

  /** The changed note goes to the end. */
  private Bytes changed(byte[] stored, Hash chat, UnaryOperator<Note> change) {
    int at = find(stored, chat);
    int dropped = at >= 0 || stored.length < MAX_CHATS * NOTE_BYTES ? at : evicted(stored);
    ByteBuffer out = ByteBuffer.allocate(stored.length + (dropped < 0 ? NOTE_BYTES : 0));
    if (dropped < 0) {
      out.put(stored);
    } else {
      out.put(stored, 0, dropped)
          .put(stored, dropped + NOTE_BYTES, stored.length - dropped - NOTE_BYTES);
    }
    return Bytes.of(out.put(encode(chat, change.apply(decode(stored, at)))).array());
  }

  /** The oldest chat that the user has not used, so that strangers evict no timer. */
  private int evicted(byte[] stored) {
    for (int at = 0; at < stored.length; at += NOTE_BYTES) {
      Note note = decode(stored, at);
      if (note.previous == null && note.timerCheckedTo == 0) {
        return at;
      }
    }
    return 0;
  }

  private static int find(byte[] stored, Hash chat) {
    for (int at = 0; at + NOTE_BYTES <= stored.length; at += NOTE_BYTES) {
      if (Arrays.equals(stored, at, at + Hash.LENGTH, chat.view(), 0, Hash.LENGTH)) {
        return at;
      }
    }
    return -1;
  }

  private static byte[] encode(Hash chat, Note note) {
    ByteBuffer out = ByteBuffer.allocate(NOTE_BYTES).put(chat.view());
    Content.Previous previous =
        note.previous == null ? new Content.Previous(NO_ID, 0) : note.previous;
    out.put(previous.id().view()).putLong(previous.ts());
    out.put((note.timer == null ? NO_ID : note.timer.id()).view());
    out.putLong(note.timer == null ? 0 : note.timer.ts()).putLong(note.duration().toSeconds());
    return out.putLong(note.timerCheckedTo).putLong(note.historyCheckedTo).array();
  }

  private Note decode(byte[] stored, int at) {
    if (at < 0) {
      return Note.NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(stored, at + Hash.LENGTH, NOTE_BYTES - Hash.LENGTH);
    Content.Previous previous = new Content.Previous(id(in), in.getLong());
    Hash timerId = id(in);
    long timerTs = in.getLong();
    Content timer = new Content.Timer(Duration.ofSeconds(in.getLong()));
    return new Note(
        previous.id().equals(NO_ID) ? null : previous,
        timerId.equals(NO_ID)
            ? null
            : new Posted(timerId, self, timerTs, 0, false, true, timer, 0, null),
        in.getLong(),
        in.getLong());
  }

  private static Hash id(ByteBuffer in) {
    byte[] id = new byte[Hash.LENGTH];
    in.get(id);
    return Hash.of(id);
  }
}
