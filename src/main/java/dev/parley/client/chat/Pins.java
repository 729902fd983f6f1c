package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;
import static java.util.Objects.requireNonNull;

import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.groups.GroupInfo;
import dev.parley.client.groups.GroupInfo.Pin;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.Position;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads and changes the pinned messages of a group. The methods block.
record Pins(ChatReader reader, Hash group) {

  /// How far a message's HLC timestamp may precede its signed time.
  private static final long SKEW_MS = 60_000;

  /// The id that this device shows for a pinned message, which may be that of another attempt.
  Hash idOf(Pin pin) {
    return stored(pin).map(message -> message.posted().id()).orElse(pin.id());
  }

  private Optional<FullMessage> stored(Pin pin) {
    return Optional.ofNullable(reader.storage.history().findUnchanged(group, pin.id()));
  }

  /// Whether a pinned message is gone. That includes one deleted by an admin, which stays hidden
  /// for days before it is erased.
  private boolean isGone(Pin pin) {
    FullMessage message = reader.storage.history().find(group, pin.id());
    ChatFacts facts = reader.view().facts(new Recipient.Group(group));
    return message != null
        && message.view(facts, reader.nowMs()).state() != MessageView.State.SHOWN;
  }

  /// See [ChatClient#pinned].
  List<ChatMessage> messages() {
    Recipient chat = new Recipient.Group(group);
    RuntimeException failure =
        ChatReader.tryToFetch(() -> {
          reader.catchUp(chat, false, 25, this::oldest);
          known().stream()
              .filter(pin -> pin.ts() < reader.nowMs() - Hlc.DAY_MS)
              .forEach(pin -> reader.sync.fetchRenewals(group, pin.id()));
        });
    if (failure != null && reader.client.knownGroupState(group) == null) {
      throw failure;
    }
    StoreView view = reader.view();
    return known().stream()
        .flatMap(pin -> view.find(chat, pin.id()).stream())
        .filter(ChatMessage::hasText)
        .toList();
  }

  private List<Pin> known() {
    GroupState state = requireNonNull(reader.client.knownGroupState(group));
    return GroupInfo.of(state, reader.client.knownGroupOps(group)).pins();
  }

  /// Returns the position from which the chat must be synced, since any later message may edit or
  /// delete a pinned one.
  private Position oldest() {
    return known().stream()
        .map(pin -> Position.atTime(Math.max(0, pin.ts() - SKEW_MS)))
        .reduce(Position.END, Position::orEarlier);
  }

  Receipt pin(Hash id) {
    ChatMessage message =
        reader
            .find(new Recipient.Group(group), id)
            .filter(ChatMessage::hasText)
            .orElseThrow(() ->
                new RefusedException(
                    NOT_FOUND, "there is no message " + id + " to pin in this group"));
    return change(message.id(), List.of(new Pin(message.id(), message.posted().ts())));
  }

  Receipt unpin(Hash id) {
    return change(idOf(new Pin(id, 0)), List.of());
  }

  /// Updates the pins. Also drops the pins of deleted messages, which are invisible and would never
  /// be unpinned.
  private Receipt change(Hash dropped, List<Pin> added) {
    GroupClientImpl groups = reader.client.plain().groups();
    List<MemberOp> ops = await(groups.ops(group));
    List<Pin> pins = new ArrayList<>(added);
    GroupInfo.of(GroupState.of(ops), ops).pins().stream()
        .filter(pin -> !idOf(pin).equals(dropped))
        .filter(pin -> !isGone(pin))
        .limit(GroupInfo.MAX_PINS - added.size())
        .forEach(pins::add);
    return await(groups.sender().send(group, Change.configure(GroupInfo.termsOf(pins))));
  }
}
