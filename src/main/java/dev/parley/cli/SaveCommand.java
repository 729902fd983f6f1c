package dev.parley.cli;

import dev.parley.client.Recipient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat save}: saves the attachment of a message. */
@Command(
    name = "save",
    description = "Save the file of a message, and print where it is. It replaces no other file.")
final class SaveCommand implements Runnable {

  @ParentCommand private ChatCommand chat;

  @Parameters(index = "0", paramLabel = ChatCommand.RECIPIENT)
  private Recipient with;

  @Parameters(
      index = "1",
      paramLabel = "ID",
      arity = "0..1",
      defaultValue = "",
      description = "The beginning of the message's id, which `read` shows; by default the latest.")
  private String id;

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      defaultValue = ".",
      description = "Where to save it, by default here.")
  private Path directory;

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      MessageFile found = MessageFile.find(link, with, id);
      Path saved = found.save(link, with, directory);
      JsonObject json =
          new JsonObject()
              .put("msg_id", found.message().key().toHex())
              .put("saved", saved.toString())
              .put("size", found.file().size());
      chat.out().println(chat.json() ? json.encode() : saved.toString());
      chat.out().flush();
    }
  }
}
