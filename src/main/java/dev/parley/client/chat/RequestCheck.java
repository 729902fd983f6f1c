package dev.parley.client.chat;

import dev.parley.client.Recipient;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out which chats that the user has not accepted are from fellow members. One check runs at a
 * time, so a flood of strangers causes few requests to the node.
 */
final class RequestCheck {

  private final ChatModel model;
  private final Set<Recipient> waiting = new HashSet<>();

  /** The chats in which something has arrived that is announced if it is not from a stranger. */
  private final Set<Recipient> arrivals = new HashSet<>();

  private boolean running;

  RequestCheck(ChatModel model) {
    this.model = model;
  }

  /** Tells the listener of a message or an invitation, unless the chat is a message request. */
  void announce(Chat chat) {
    if (!chat.isRequest()) {
      model.listener.unread(chat);
    } else if (!chat.isChecked) {
      arrivals.add(chat.recipient);
      check(List.of(chat.recipient));
    }
  }

  /** Checks all chats again, after the user's groups or their members have changed. */
  void checkAll() {
    check(model.chats.unaccepted().stream().map(Chat::recipient).toList());
  }

  void check(Collection<Recipient> chats) {
    waiting.addAll(chats);
    // The list has dropped the oldest requests of a flood.
    waiting.removeIf(chat -> model.chats.find(chat).isEmpty());
    arrivals.retainAll(waiting);
    if (running || waiting.isEmpty()) {
      return;
    }
    Set<Recipient> checked = Set.copyOf(waiting);
    Set<Recipient> announced = Set.copyOf(arrivals);
    waiting.clear();
    arrivals.clear();
    running = true;
    model.use(
        model.client.fromFellowMembers(checked),
        found -> {
          for (Recipient one : checked) {
            model
                .chats
                .find(one)
                .ifPresent(chat -> apply(chat, found.contains(one), announced.contains(one)));
          }
          checkNext();
        },
        // The chats stay as they are. They are checked when they are listed again.
        failure -> checkNext());
  }

  private void apply(Chat chat, boolean isFromFellowMember, boolean announce) {
    chat.isFromFellowMember = isFromFellowMember;
    chat.isChecked = true;
    model.loader.findMentions(List.of(chat));
    if (announce && isFromFellowMember) {
      model.listener.unread(chat);
    }
  }

  private void checkNext() {
    running = false;
    check(List.of());
  }
}
