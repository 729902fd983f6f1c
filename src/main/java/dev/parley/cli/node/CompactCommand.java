package dev.parley.cli.node;

import dev.parley.base.Sizes;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Progress;
import dev.parley.node.bus.Compaction;
import dev.parley.node.config.DataSettings;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.DatabaseDirectory;
import dev.parley.node.store.db.StoreOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/// `parley compact`: rewrites the database of a node without its deleted records.
public final class CompactCommand extends Command implements Callable<Integer> {

  private static final long POLL_MS = 250;

  private final OperatorKeyFile operator = OperatorKeyFile.ofDataDirectory(this);
  private final Argument<Boolean> json = flag("--json", "Print the sizes as JSON.");

  public CompactCommand() {
    super(
        "Free the disk space of deleted records now.",
        "The node may be running: it then does the work, and keeps serving.");
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    DataSettings settings = operator.dataDirectory().settings();
    Optional<DirectoryOwner> owner = DirectoryOwner.ifRoot(settings);
    if (owner.isPresent()) {
      return owner.get().run(this, Redirect.INHERIT);
    }
    Path database = NodeOptions.database(settings.data());
    DatabaseDirectory.requireDatabase(database);
    Progress progress = new Progress(err());
    IntConsumer percent = done -> progress.show(() -> "compacting: " + done + "%");
    Compaction result =
        DatabaseDirectory.isInUse(database)
            ? ofRunning(percent)
            : ofStopped(settings.store(), percent);
    print(result.bytesBefore(), result.bytesAfter());
    return 0;
  }

  private Compaction ofRunning(IntConsumer percent) throws InterruptedException {
    try (RunningNode node = new RunningNode(operator)) {
      Compaction state = node.startCompaction();
      while (state.running()) {
        percent.accept(state.percent());
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
        state = node.compaction();
      }
      if (state.equals(Compaction.NONE)) {
        throw new Failure("the node was restarted before it had finished: run this again");
      }
      if (state.failure() != null) {
        throw new Failure("the node cannot compact: " + state.failure());
      }
      return state;
    }
  }

  private static Compaction ofStopped(StoreOptions options, IntConsumer percent) {
    Path database = options.directory();
    Compaction begun = Compaction.begun(DatabaseDirectory.bytes(database));
    try (Store store = Store.open(options, InstantSource.system())) {
      store.compact(percent);
    }
    return begun.ended(DatabaseDirectory.bytes(database));
  }

  private void print(long before, long after) {
    long freed = Math.max(0, before - after);
    if (json.get()) {
      JsonObject sizes = JsonObject.of("bytes_before", before, "bytes_after", after);
      out().println(sizes.put("bytes_freed", freed).encode());
    } else {
      out()
          .printf(
              Locale.ROOT,
              "freed %s: the database took %s, and now takes %s%n",
              freed == 0 ? "nothing" : Sizes.text(freed),
              Sizes.text(before),
              Sizes.text(after));
    }
    out().flush();
  }
}
