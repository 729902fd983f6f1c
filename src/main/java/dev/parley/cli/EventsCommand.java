package dev.parley.cli;

import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Interrupted;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat events}: prints live events for scripts. */
@Command(
    name = "events",
    description = {
      "Print what happens in your chats as it happens, one JSON object per line, until Ctrl-C.",
      "Each line has a cursor; pass it to --after to resume from there."
    })
final class EventsCommand implements Callable<Void> {

  @ParentCommand private ChatCommand chat;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description = "Start after the event with this cursor, instead of now.")
  private String after;

  @Override
  public Void call() throws InterruptedException {
    try (BlockingClient link = chat.openWithEvents();
        BlockingEvents events = link.events(after)) {
      while (true) {
        LiveEvent event = events.next();
        if (event instanceof Interrupted lost) {
          chat.err().println(Printable.of(lost.reason()) + "; trying again");
        } else {
          link.await(link.encrypted().note(event));
          chat.out().println(EventJson.of(event, link).encode());
        }
      }
    }
  }
}
