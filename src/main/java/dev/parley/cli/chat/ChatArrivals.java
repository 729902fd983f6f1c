package dev.parley.cli.chat;

import dev.parley.client.Content;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Rejected;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.protocol.Address;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.BlockingEvents;
import dev.parley.shell.Printable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shows what arrives during an interactive chat. */
final class ChatArrivals {

  private final BlockingClient link;
  private final ChatFormat format;
  private final Supplier<Recipient> current;
  private final Consumer<String> screen;

  private final Consumer<ChatMessage> shown;

  /**
   * @param current the chat whose messages count as read, null for none
   * @param shown gets each message that is shown
   */
  ChatArrivals(
      BlockingClient link,
      ChatFormat format,
      Supplier<Recipient> current,
      Consumer<String> screen,
      Consumer<ChatMessage> shown) {
    this.link = link;
    this.format = format;
    this.current = current;
    this.screen = screen;
    this.shown = shown;
  }

  /** Shows events until the thread is interrupted. */
  void show(BlockingEvents events) {
    try {
      while (true) {
        ChatEvent event = events.next();
        try {

          show(event);
        } catch (RuntimeException e) {
          showError(e);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException ended) {
      showError(ended);
      screen.accept("-- no more messages arrive here");
    }
  }

  static String describe(ChatEvent.Failed failed) {
    String where = failed.chat() == null ? "" : " in the chat " + failed.chat();
    return "An event"
        + where
        + " was skipped: "
        + Printable.of(String.valueOf(failed.cause().getMessage()));
  }

  private void showError(Throwable failure) {
    screen.accept("!! " + Printable.of(String.valueOf(failure.getMessage())));
  }

  private void show(ChatEvent event) {
    if (event instanceof ChatEvent.Received it) {
      show(it.message());
    } else if (event instanceof ChatEvent.Decrypted it) {
      show(it.message());
    } else if (event instanceof ChatEvent.Changed it && !it.change().own()) {
      screen.accept("-- " + title(it.change().chat()) + format.change(it.change()));
    } else if (event instanceof ChatEvent.Failed it) {
      screen.accept("!! " + describe(it));
    } else if (event instanceof ChatEvent.Other it) {
      show(it.event());
    }
  }

  private void show(LiveEvent event) {
    if (event instanceof GroupChange change && !change.isOfNetwork()) {
      show(change);
    } else if (event instanceof Rejected rejected) {
      screen.accept(
          ChatFormat.rejected(new MessagePage.Rejected(rejected.type(), rejected.reason())));
    } else if (event instanceof Interrupted lost) {
      screen.accept("-- " + Printable.of(lost.reason()) + "; trying again");
    } else if (event instanceof Ready) {
      screen.accept("-- connected again");
    } else if (event instanceof Resync) {
      screen.accept("-- you may have missed messages: /inbox");
    }
  }

  private void show(GroupChange change) {
    Address self = link.chat().address();
    if (change.standing() == null && change.op().target().equals(self)) {
      screen.accept("-- You are no longer in the group " + change.op().chat());
    } else if (!change.op().author().equals(self)) {
      Recipient group = new Recipient.Group(change.op().chat());
      link.await(link.chat().update(change))
          .ifPresent(update -> screen.accept("-- " + title(group) + format.update(update)));
    }
  }

  private void show(ChatMessage message) {
    if (message.own()) {
      return;
    }
    List<String> lines = format.timed(message, title(message.chat()));
    shown.accept(message);
    // One call, so that nothing comes between a quote and its reply.
    screen.accept(String.join("\n", lines));
    if (message.content() instanceof Content.Moved moved) {
      screen.accept("Do you want to follow? Then type /to " + moved.chat());
    }
    if (message.chat().equals(current.get())) {
      link.await(link.chat().markRead(message.chat(), message.hlc()));
    }
  }

  /** Falls back to the group's id, so that a failed request does not hide a message. */
  private String title(Recipient chat) {
    if (!(chat instanceof Recipient.Group group)) {
      return "";
    }
    String title = link.await(link.encrypted().title(group.chat()).otherwise(group.toString()));
    return "[" + Printable.of(title) + "] ";
  }
}
