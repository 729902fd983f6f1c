package dev.parley.cli.chat;

import dev.parley.cli.chat.text.FetchText;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Progress;
import dev.parley.client.store.FetchProgress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.function.Consumer;

/// `parley chat fetch`: fetches all accepted chats into the history.
final class FetchCommand extends Command implements Runnable {

  private final ChatCommand chat;

  FetchCommand(ChatCommand chat) {
    super(
        "Fetch all messages of your chats to this device, newest first.",
        "If the command is interrupted, run it again to resume.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      FetchProgress end = link.await(link.chat().fetchAll(progress(err())));
      if (chat.json()) {
        out().println(json(end).encode());
      } else {
        out().println("Fetched " + end.done() + " of " + end.chats() + " chats.");
        end.missing().forEach(period -> out().println(FetchText.missing(period)));
      }
      out().flush();
    }
  }

  private static JsonObject json(FetchProgress end) {
    JsonArray missing = new JsonArray();
    end.missing()
        .forEach(one ->
            missing.add(
                JsonObject.of(
                    "from_ts", one.from().toEpochMilli(), "to_ts", one.to().toEpochMilli())));
    return JsonObject.of("chats", end.chats(), "done", end.done(), "missing", missing);
  }

  private static Consumer<FetchProgress> progress(PrintWriter err) {
    Progress lines = new Progress(err);
    return now -> lines.show(() -> FetchText.progress(now));
  }
}
