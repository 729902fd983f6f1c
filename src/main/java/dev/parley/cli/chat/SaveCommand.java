package dev.parley.cli.chat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.shell.Argument;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Command;
import dev.parley.shell.Printable;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Objects;

/** {@code parley chat save}: saves the attachment of a message. */
final class SaveCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<Recipient> with = parameter(ChatCommand.RECIPIENT, Recipient.class);
  private final Argument<String> id =
      parameter(
              "ID",
              String.class,
              "The beginning of the message's id, which `read` shows; by default the latest.")
          .optional();
  private final Argument<Path> directory =
      option("--to", "DIRECTORY", Path.class, "Where to save it, by default here.").byDefault(".");

  SaveCommand(ChatCommand chat) {
    super("Save the file of a message, and print where it is. It replaces no other file.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      MessageLookup lookup = new MessageLookup(link, with.get());
      ChatMessage found = lookup.file(Objects.requireNonNullElse(id.get(), ""));
      Path saved = lookup.save(found, directory.get());
      JsonObject json =
          new JsonObject()
              .put("msg_id", found.id().toHex())
              .put("saved", saved.toString())
              .put("size", found.file().orElseThrow().size());
      out().println(chat.json() ? Printable.json(json) : saved.toString());
      out().flush();
    }
  }
}
