package dev.parley.cli.node;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.node.backup.RecoveryKeys;
import dev.parley.node.backup.RecoveryNotes;
import dev.parley.node.config.DataSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;

/// `parley save-keys`: prints the keys that a replacement server needs for disaster recovery.
public final class SaveKeysCommand extends Command implements Callable<Integer> {

  private final DataDirectory data = new DataDirectory(this);
  private final Argument<Boolean> json = flag("--json", "Print the text in a JSON object.");

  public SaveKeysCommand() {
    super(
        "Print the root key and the node's key as words, to keep in a safe place.",
        "With them, `parley restore --keys` replaces a lost server. Later backups leave out the root key.");
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    DataSettings settings = data.settings();
    Optional<DirectoryOwner> owner = DirectoryOwner.ifRoot(settings);
    if (owner.isPresent()) {
      return owner.get().run(this, Redirect.INHERIT);
    }
    RecoveryKeys keys = RecoveryKeys.of(settings.data(), settings.keyFile());
    if (json.get()) {
      out().println(JsonObject.of("text", keys.text(), "root_key", keys.root() != null));
    } else {
      out().println(keys.text());
    }
    out().flush();
    if (keys.root() == null) {
      return 0;
    }
    // Asks for confirmation first, since backups omit the root key once it is marked as saved.
    if (terminal().isAttended()) {
      confirm("Have you printed or copied these words?");
    }
    new RecoveryNotes(settings.data()).rootKeySaved(Instant.now());
    err()
        .println(
            "Keep this text: from now on, backups leave out the root key. Older ones have it.");
    err().flush();
    return 0;
  }
}
