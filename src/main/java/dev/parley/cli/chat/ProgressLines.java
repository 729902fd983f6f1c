package dev.parley.cli.chat;

import dev.parley.cli.shell.Progress;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.files.FileProgress;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Consumer;

/// Prints the progress of files every few seconds: "sending ferry.mp4: 42 % of 98.3 MB".
final class ProgressLines {

  private final Progress progress;

  ProgressLines(PrintWriter err) {
    this.progress = new Progress(err);
  }

  Consumer<FileProgress> of(Attachment file) {
    return now -> show(file, now);
  }

  private synchronized void show(Attachment file, FileProgress now) {
    progress.show(() ->
        String.format(
            Locale.ROOT,
            "%s %s: %d %% of %s",
            now.stage().name().toLowerCase(Locale.ROOT),
            file.title(),
            now.percent(),
            AttachmentImpl.describe(now.total())));
  }
}
