package dev.parley.cli.chat;

import dev.parley.base.BoundedMap;
import dev.parley.client.Content;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Rejected;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Hash;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.BlockingEvents;
import dev.parley.shell.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shows what arrives during an interactive chat. */
final class ChatArrivals {

  private static final int MAX_TITLES = 1_024;
  private static final int MAX_WAITING = 16;
  private static final Protection WAITING = new Protection.Unreadable(Protection.Reason.WAITING);

  private final BlockingClient link;
  private final ChatFormat format;
  private final Supplier<Recipient> current;
  private final Consumer<String> screen;
  private final List<NewMessage> waiting = new ArrayList<>();
  private final Map<Hash, String> titles = new BoundedMap<>(MAX_TITLES);

  /**
   * @param current the chat whose messages count as read, null for none
   */
  ChatArrivals(
      BlockingClient link,
      ChatFormat format,
      Supplier<Recipient> current,
      Consumer<String> screen) {
    this.link = link;
    this.format = format;
    this.current = current;
    this.screen = screen;
  }

  /** Shows events until the thread is interrupted. */
  void show(BlockingEvents events) {
    try {
      while (true) {
        LiveEvent event = events.next();
        try {
          link.await(link.encrypted().note(event));
          show(event);
        } catch (RuntimeException e) {
          screen.accept("!! " + Printable.of(String.valueOf(e.getMessage())));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void show(LiveEvent event) {
    if (event instanceof NewMessage arrived) {
      if (!arrived.own()) {
        show(arrived);
      }
    } else if (event instanceof GroupChange change) {
      titles.remove(change.op().chat());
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

  private void show(NewMessage arrived) {
    link.open(arrived).filter(read -> !read.isSilent()).ifPresent(read -> show(arrived, read));
    showWaiting(arrived);
    if (arrived.chat().equals(current.get())) {
      link.await(link.client().markRead(arrived.chat(), arrived.message().hlc()));
    }
  }

  /** Retries the author's waiting messages, since this message may contain their key. */
  private void showWaiting(NewMessage arrived) {
    for (NewMessage earlier : List.copyOf(waiting)) {
      boolean mayHaveKey =
          earlier != arrived && earlier.message().author().equals(arrived.message().author());
      if (mayHaveKey && waiting.remove(earlier)) {
        link.open(earlier).ifPresent(read -> showOrWait(earlier, read));
      }
    }
  }

  private void showOrWait(NewMessage earlier, ReadMessage read) {
    if (read.protection().equals(WAITING)) {
      waiting.add(earlier);
    } else {
      show(earlier, read);
    }
  }

  private void show(NewMessage arrived, ReadMessage read) {
    if (read.protection().equals(WAITING) && waiting.size() < MAX_WAITING) {
      waiting.add(arrived);
    }
    screen.accept(title(arrived.chat()) + format.timed(read));
    if (read.content() instanceof Content.Moved moved) {
      screen.accept("Do you want to follow? Then type /to " + moved.chat());
    }
  }

  private String title(Recipient chat) {
    if (!(chat instanceof Recipient.Group group)) {
      return "";
    }
    String title =
        titles.computeIfAbsent(group.chat(), id -> link.await(link.encrypted().title(id)));
    return "[" + Printable.of(title) + "] ";
  }
}
