package dev.parley.cli.node;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Progress;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.export.ExportWriter;
import dev.parley.node.export.FeedWriter;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.read.RecordSnapshot;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// `parley export`: writes all records of a data directory as JSON lines.
public final class ExportCommand extends Command implements Callable<Integer> {

  private static final int BUFFER_BYTES = 1 << 16;
  private static final Pattern CURSOR = Pattern.compile("[0-9]{1,18}-[0-9a-f]{8}");

  private final OperatorKeyFile operator = OperatorKeyFile.ofDataDirectory(this);
  private final Argument<@Nullable Path> to =
      option(
          "--to",
          "FILE",
          Path.class,
          "The file to write; an old one is replaced at the end (default: standard output).");
  private final Argument<Boolean> follow =
      flag("--follow", "Keep exporting new records as they arrive, with cursors between them.");
  private final Argument<@Nullable String> after =
      option(
          "--after",
          "CURSOR",
          String.class,
          "With --follow: write only what came after this cursor.");
  private final Argument<Boolean> json =
      flag("--json", "Print the summary as JSON; without --to, on standard error.");

  private long written;
  @LateInit private ExportWriter.End end;

  public ExportCommand() {
    super(
        "Write all records of a node as JSON lines, each with its author's signature.",
        "The node may be running. The file has no private keys, so it is no full backup.");
  }

  @Override
  public Integer call() throws InterruptedException {
    if (follow.get()) {
      follow();
    } else {
      export();
    }
    return 0;
  }

  private void follow() throws InterruptedException {
    if (to.get() != null) {
      throw wrongUsage("--follow writes to standard output: leave out --to");
    }
    if (after.get() != null && !CURSOR.matcher(after.get()).matches()) {
      throw wrongUsage("--after needs a cursor that --follow has written");
    }
    // Checks the operator key now, rather than failing after a long export of old records.
    operator.require();
    FeedWriter feed = new FeedWriter(this::print);
    String cursor = after.get();
    if (cursor == null) {
      try (RecordSnapshot records = open(NodeOptions.storeIn(operator.directory()))) {
        writeAll(records, feed::write);
        cursor = records.cursor();
      }
      feed.cursor(cursor);
      out().flush();
    }
    new Follower(operator, feed, out(), err()).follow(cursor);
  }

  private void export() {
    if (after.get() != null) {
      throw wrongUsage("--after needs --follow");
    }
    if (to.get() == null && terminal().isAttended()) {
      throw wrongUsage("name a file with --to, or redirect the output");
    }
    StoreOptions options = NodeOptions.storeIn(operator.directory());
    try (RecordSnapshot records = open(options)) {
      if (to.get() == null) {
        write(records, options, this::print);
        out().flush();
      } else {
        writeFile(records, options, to.get());
      }
    }
    PrintWriter summary = to.get() == null ? err() : out();
    summary.println(
        json.get()
            ? JsonObject.of("records", end.records(), "sha256", end.sha256().toHex()).encode()
            : "exported " + end.records() + " records");
    summary.flush();
  }

  private RecordSnapshot open(StoreOptions options) {
    RecordSnapshot records = RecordSnapshot.open(options);
    records.warnings().forEach(warning -> err().println("warning: " + warning.detail()));
    return records;
  }

  private void write(RecordSnapshot records, StoreOptions options, Consumer<byte[]> lines) {
    ExportWriter writer =
        new ExportWriter(lines, options.network(), Parley.version(), System.currentTimeMillis());
    writeAll(records, writer::write);
    end = writer.end();
  }

  private void writeAll(RecordSnapshot records, Consumer<SignedRecord> writer) {
    Progress progress = new Progress(err());
    long all = records.count();
    long nowMs = System.currentTimeMillis();
    records.forEach(record -> {
      // Skips expired messages, which a stopped node has not deleted yet.
      if (!(record instanceof Message message && message.directive().hasPassed(nowMs))) {
        writer.accept(record);
      }
      written++;
      progress.show(() -> written + " of " + all + " records");
    });
  }

  private void print(byte[] line) {
    out().print(new String(line, StandardCharsets.UTF_8));
    out().print('\n');
  }

  private void writeFile(RecordSnapshot records, StoreOptions options, Path file) {
    // Checks for a device, a pipe or a symlink, which the atomic rename would replace.
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new Failure(file + " is not a regular file: name one, or redirect the output");
    }
    try {
      if (requireNonNull(file.toAbsolutePath().getParent())
          .toRealPath()
          .startsWith(operator.directory().toRealPath())) {
        throw new Failure(file + " is inside of the data directory: choose a file outside of it");
      }
      SecretFile.replaceConcurrently(
          file,
          channel -> {
            OutputStream bytes =
                new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
            write(records, options, line -> append(bytes, line));
            bytes.flush();
          });
    } catch (IOException e) {
      throw cannotWrite(e);
    } catch (UncheckedIOException e) {
      throw cannotWrite(requireNonNull(e.getCause()));
    }
  }

  private static void append(OutputStream file, byte[] line) {
    try {
      file.write(line);
      file.write('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Failure cannotWrite(IOException e) {
    return new Failure("cannot write " + to.get() + ": " + FailureText.of(e), e);
  }
}
