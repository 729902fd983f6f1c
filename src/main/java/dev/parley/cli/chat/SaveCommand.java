package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.content.Attachment;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `parley chat save`: saves the files of a message.
final class SaveCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> with = parameter(ChatCommand.RECIPIENT, String.class);
  private final Argument<@Nullable String> id =
      parameter(
              "ID",
              String.class,
              "The beginning of the message's id, which `read` shows; by default the latest.")
          .optional();
  private final Argument<Path> directory =
      option("--to", "DIRECTORY", Path.class, "Where to save them, by default here.")
          .byDefault(".");

  SaveCommand(ChatCommand chat) {
    super(
        "Save the files of a message, and print where they are. It replaces no other file.",
        "If the command is interrupted, run it again to resume.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.openWithEventLoop()) {
      MessageLookup lookup = new MessageLookup(link.chat(), link.resolve().chat(with.get()));
      ChatMessage found = lookup.file(Objects.requireNonNullElse(id.get(), ""));
      lookup.save(
          found,
          directory.get(),
          new ProgressLines(err()),
          (file, path) -> print(found, file, path));
    }
  }

  private void print(ChatMessage message, Attachment file, Path saved) {
    JsonObject json =
        new JsonObject()
            .put("msg_id", message.id().toHex())
            .put("saved", saved.toString())
            .put("size", file.size());
    chat.print(json, saved.toString());
  }
}
