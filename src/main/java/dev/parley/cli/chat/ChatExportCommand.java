package dev.parley.cli.chat;

import dev.parley.base.SecretFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatExport;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;

/** {@code parley chat export}: writes one chat as a web page or as JSON. */
final class ChatExportCommand extends Command implements Callable<Void> {

  private final ChatCommand chat;
  private final Argument<Recipient> with = parameter(ChatCommand.RECIPIENT, Recipient.class);
  private final OutputFile output = new OutputFile(this);
  private long messages;

  ChatExportCommand(ChatCommand chat) {
    super(
        "Write a chat to a file that is not encrypted.",
        "FILE ends in .html for a web page, or in .json for programs.",
        "It has no disappearing messages, and only the names of files.");
    this.chat = chat;
  }

  @Override
  public Void call() throws IOException {
    Path file = output.checked();
    boolean isJson = file.toString().endsWith(".json");
    if (!isJson && !file.toString().endsWith(".html")) {
      throw wrongUsage("FILE must end in .html or .json");
    }
    boolean isComplete = fetch();
    ChatExport export = ChatExport.of(chat.storage(), chat.key().address(), with.get());
    SecretFile.replaceConcurrently(
        file,
        channel -> {
          Writer out =
              new OutputStreamWriter(Channels.newOutputStream(channel), StandardCharsets.UTF_8);
          messages = isJson ? export.writeJson(out) : export.writePage(out, ZoneId.systemDefault());
          if (messages == 0) {
            throw new Failure("this device has no messages of " + with.get());
          }
          out.flush();
        });
    JsonObject json =
        JsonObject.of("file", file.toString(), "messages", messages, "complete", isComplete);
    chat.print(json, "Exported " + ChatBackupCommand.count(messages, "message") + " to " + file);
    return null;
  }

  private boolean fetch() {
    Set<Recipient> accepted = new HashSet<>();
    try (BlockingClient link = chat.open()) {
      if (!FetchCommand.tryToFetch(
          link, one -> accepted.add(one) && one.equals(with.get()), err())) {
        return false;
      }
    }
    boolean isAccepted = accepted.contains(with.get());
    if (!isAccepted) {
      err().println("The node does not list it among your accepted chats, so nothing was fetched.");
    }
    return isAccepted;
  }
}
