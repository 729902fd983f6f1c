package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.BlockingEvents;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.StorageException;
import dev.parley.client.chat.ChatEvent;
import io.vertx.core.Future;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley chat events`: prints live events for scripts.
final class EventsCommand extends Command implements Callable<Void> {

  private final ChatCommand chat;
  private final Argument<@Nullable String> after =
      option(
          "--after",
          "CURSOR",
          String.class,
          "Start after the event with this cursor, instead of now.");

  EventsCommand(ChatCommand chat) {
    super(
        "Print what happens in your chats as it happens, one JSON object per line, until Ctrl-C.",
        "Each line has a cursor; pass it to --after to resume from there.");
    this.chat = chat;
  }

  @Override
  public Void call() throws InterruptedException {
    try (BlockingClient link = chat.openWithEventLoop();
        BlockingEvents events = link.events(after.get())) {
      while (true) {
        ChatEvent event = events.next();
        if (event instanceof ChatEvent.Failed failed) {
          if (failed.cause() instanceof StorageException) {
            // Exits on a storage failure, since continuing would make a script miss all events.
            link.await(Future.failedFuture(failed.cause()));
          }
          err().println(describe(failed));
        } else if (event instanceof ChatEvent.Other it && it.event() instanceof Interrupted lost) {
          err().println(Printable.of(lost.reason()) + "; retrying");
        } else {
          EventJson.of(event, link.chat().address())
              .ifPresent(json -> out().println(Printable.json(json)));
        }
      }
    }
  }

  private static String describe(ChatEvent.Failed failed) {
    String where = failed.chat() == null ? "" : " in the chat " + failed.chat();
    String reason = Printable.of(String.valueOf(failed.cause().getMessage()));
    return "An event" + where + " was skipped: " + reason;
  }
}
