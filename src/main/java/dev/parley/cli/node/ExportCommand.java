package dev.parley.cli.node;

import dev.parley.base.SecretFile;
import dev.parley.export.ExportWriter;
import dev.parley.node.FailureText;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.shell.Argument;
import dev.parley.shell.Command;
import dev.parley.shell.DataDirectory;
import dev.parley.shell.Failure;
import dev.parley.shell.Progress;
import dev.parley.store.RecordSnapshot;
import dev.parley.store.db.StoreOptions;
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
import java.util.function.Consumer;

/** {@code parley export}: writes all records of a data directory as JSON lines. */
public final class ExportCommand extends Command implements Runnable {

  private static final int BUFFER_BYTES = 1 << 16;

  private final Argument<Path> data =
      option("--data", "DIR", Path.class, DataDirectory.HELP)
          .byDefault(DataDirectory.byDefault().toString());
  private final Argument<Path> to =
      option(
          "--to",
          "FILE",
          Path.class,
          "The file to write; an old one is replaced at the end (default: standard output).");
  private final Argument<Boolean> json =
      flag("--json", "Print the summary as JSON; without --to, on standard error.");

  private ExportWriter.End end;

  public ExportCommand() {
    super(
        "Write all records of a node as JSON lines, each with its author's signature.",
        "The node may be running. The file has no private keys, so it is no full backup.");
  }

  @Override
  public void run() {
    if (to.get() == null && terminal().isAttended()) {
      throw wrongUsage("name a file with --to, or redirect the output");
    }
    StoreOptions options = ParleyOptions.storeIn(data.get());
    try (RecordSnapshot records = RecordSnapshot.open(options)) {
      records.warnings().forEach(warning -> err().println("warning: " + warning.detail()));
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

  private void write(RecordSnapshot records, StoreOptions options, Consumer<byte[]> lines) {
    Progress progress = new Progress(err());
    long all = records.count();
    ExportWriter writer =
        new ExportWriter(lines, options.network(), Parley.version(), System.currentTimeMillis());
    records.forEach(
        record -> {
          long written = writer.write(record);
          progress.show(() -> written + " of " + all + " records");
        });
    end = writer.end();
  }

  private void print(byte[] line) {
    out().print(new String(line, StandardCharsets.UTF_8));
    out().print('\n');
  }

  private void writeFile(RecordSnapshot records, StoreOptions options, Path file) {
    // Renaming the new file would replace a device, a pipe or a link itself.
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new Failure(file + " is not a regular file: name one, or redirect the output");
    }
    try {
      if (file.toAbsolutePath().getParent().toRealPath().startsWith(data.get().toRealPath())) {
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
      throw cannotWrite(e.getCause());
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
