package dev.parley.cli.chat;

import dev.parley.cli.key.Passphrase;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.archive.Archive;
import dev.parley.client.archive.ArchiveException;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** {@code parley chat restore}: merges an archive into this device. */
final class ChatRestoreCommand extends Command implements Callable<Void> {

  private final ChatCommand chat;
  private final Argument<Path> file = parameter("FILE", Path.class);
  private final Supplier<Passphrase> passphrase = Passphrase.ofBackup(this);
  private final Argument<Boolean> light =
      flag("--light", "Create the key file as `parley key new --light` does.");

  ChatRestoreCommand(ChatCommand chat) {
    super(
        "Add a backup file to what this device has. It needs no node.",
        "If there is no key file, it creates one.",
        "If the command is interrupted, run it again.");
    this.chat = chat;
  }

  @Override
  public Void call() throws IOException {
    if (!Files.isRegularFile(file.get())) {
      throw new Failure("there is no file " + file.get());
    }
    try {
      restore(
          Archive.open(
              file.get(),
              passphrase.get().existing(),
              ChatBackupCommand.progress("checking", err())));
    } catch (ArchiveException e) {
      boolean isForeign = e.reason() == ArchiveException.Reason.OTHER_USER;
      throw new Failure(
          e.getMessage()
              + ". Nothing was changed."
              + (isForeign ? " To use both, name a new key file with --key." : ""),
          e);
    }
    return null;
  }

  private void restore(Archive archive) throws IOException {
    UserKeyFile keyFile = chat.keyFile();
    boolean isNew = !Files.exists(keyFile.path());
    SigningKey key = isNew ? archive.key() : chat.key();
    if (isNew) {
      err().println("Creating the key file " + keyFile.path() + " for " + key.address());
      err().flush();
      keyFile.create(key, light.get() ? Wallet.Cost.LIGHT : Wallet.Cost.STANDARD);
    }
    archive.restore(chat.storage(), ChatBackupCommand.progress("restoring", err()));
    Archive.Contents contents = archive.contents();
    JsonObject json =
        ChatBackupCommand.json(key.address(), contents).put("skipped_files", contents.files());
    out()
        .println(
            chat.json()
                ? json.encode()
                : "Restored a backup of "
                    + TimeText.date(contents.saved().toEpochMilli())
                    + " with "
                    + ChatBackupCommand.describe(contents)
                    + ".");
    out().flush();
    if (contents.files() > 0) {
      err()
          .println(
              "Keep the backup: it has "
                  + ChatBackupCommand.count(contents.files(), "saved file")
                  + " that only the web client can restore.");
    }
  }
}
