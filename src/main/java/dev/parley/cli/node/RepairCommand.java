package dev.parley.cli.node;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.node.config.ExtensionProvider;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileInspection;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Repair;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// `parley repair`: builds new databases from the readable data of damaged ones.
public final class RepairCommand extends Command implements Callable<Integer> {

  private final DataDirectory data = new DataDirectory(this);
  private final Argument<Boolean> rebuild =
      flag("--rebuild", "Rebuild even if no file is damaged, to create all indexes again.");
  private final Argument<Boolean> acceptLoss =
      flag("--accept-loss", "Don't repair; only remove the warning that records are missing.");

  public RepairCommand() {
    super(
        "Build a new database from all readable data of a damaged one, which is kept.",
        "Also drop damaged pieces of files.",
        "The node must be stopped. When it runs again, it gets what is missing from its peers.");
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Optional<DirectoryOwner> owner = DirectoryOwner.ifRoot(data.settings());
    if (owner.isPresent()) {
      return owner.get().run(this, Redirect.INHERIT);
    }
    Path records = NodeOptions.database(data.path());
    List<ExtensionProvider> extensions = ExtensionProvider.all();
    if (acceptLoss.get()) {
      Repair.acceptLoss(records);
      extensions.forEach(extension -> extension.acceptLoss(data.path()));
      return 0;
    }
    Consumer<String> lines =
        line -> {
          out().println(line);
          out().flush();
        };
    Store.repair(data.settings().store(), rebuild.get(), lines);
    new FileInspection(FileDirectory.in(data.path())).repair(lines);
    extensions.forEach(extension -> extension.repair(data.path(), rebuild.get(), lines));
    return 0;
  }
}
