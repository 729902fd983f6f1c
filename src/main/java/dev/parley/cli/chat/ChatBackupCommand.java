package dev.parley.cli.chat;

import dev.parley.cli.key.Passphrase;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.Progress;
import dev.parley.client.archive.Archive;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;

/** {@code parley chat backup}: saves an archive. */
final class ChatBackupCommand extends Command implements Callable<Void> {

  private final ChatCommand chat;
  private final OutputFile output = new OutputFile(this);
  private final Supplier<Passphrase> passphrase = Passphrase.ofBackup(this);

  ChatBackupCommand(ChatCommand chat) {
    super(
        "Save your key, settings and messages in one encrypted file.",
        "It first fetches what this device lacks. The web client can open the file too.");
    this.chat = chat;
  }

  @Override
  public Void call() throws IOException {
    Path file = output.checked();
    SigningKey key = chat.key();
    char[] chosen = passphrase.get().chosen();
    boolean isComplete;
    try (BlockingClient link = chat.open()) {
      isComplete = FetchCommand.tryToFetch(link, any -> true, err());
    }
    Archive.Contents saved =
        Archive.save(file, chosen, key, chat.storage(), progress("saving", err()));
    JsonObject json =
        json(key.address(), saved).put("file", file.toString()).put("complete", isComplete);
    out().println(chat.json() ? Printable.json(json) : "Saved " + describe(saved) + " to " + file);
    out().flush();
    return null;
  }

  static DoubleConsumer progress(String step, PrintWriter err) {
    Progress lines = new Progress(err);
    return share -> lines.show(() -> step + ": " + (int) (100 * share) + " %");
  }

  static JsonObject json(Address user, Archive.Contents contents) {
    return new JsonObject()
        .put("address", user.toString())
        .put("saved_ts", contents.saved().toEpochMilli())
        .put("chats", contents.chats())
        .put("messages", contents.messages());
  }

  static String describe(Archive.Contents contents) {
    return count(contents.messages(), "message") + " in " + count(contents.chats(), "chat");
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
