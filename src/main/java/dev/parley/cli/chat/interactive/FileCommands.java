package dev.parley.cli.chat.interactive;

import dev.parley.base.Malformed;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends files, and saves those that others have sent. */
final class FileCommands {

  private final InteractiveModel model;
  private final Path downloads;

  /** The files that are being saved, or wait for it. */
  private final List<FileDownload> fetching = new ArrayList<>();

  /**
   * @param downloads where files are saved
   */
  FileCommands(InteractiveModel model, Path downloads) {
    this.model = model;
    this.downloads = downloads;
  }

  void send(String typed) {
    Chat chat = model.requireOpen();
    LocalFile file = LocalFile.parse(typed);
    Outgoing message = Outgoing.of(file.text()).withMarkup(model.markup(chat, file.text()));
    model.core.use(
        model.core.client().encrypted().plain().compute(file::read),
        upload -> {
          if (!model.send(chat, message.withFile(upload))) {
            model.warn("Too many files are waiting for a connection.");
          }
        });
  }

  /**
   * Saves the files of a message.
   *
   * @param number the number that is shown after the message; empty for the latest one
   */
  void save(String number) {
    Chat chat = model.requireOpen();
    int wanted = number.isEmpty() ? chat.newestFile() : parse(number);
    ChatMessage entry = chat.file(wanted).orElseThrow(() -> new Malformed("there is no such file"));
    List<FileDownload> files = entry.downloads();
    fetching.addAll(files);
    save(files, 0, null);
  }

  /**
   * @param lost why an earlier file was skipped; null if none was
   */
  private void save(List<FileDownload> files, int index, FileException lost) {
    FileDownload file = files.get(index);
    String notice = "Fetching " + file.file().label() + " …";
    model.tell(notice);
    AtomicInteger shown = new AtomicInteger();
    file.onProgress(
        progress -> {
          if (shown.getAndSet(progress.percent()) != progress.percent()) {
            model.core.execute(() -> model.progress(notice + " " + progress.percent() + " %"));
          }
        });
    model.core.use(
        model.core.save(file, downloads),
        saved -> {
          if (index + 1 < files.size()) {
            save(files, index + 1, lost);
            return;
          }
          fetching.removeAll(files);
          if (lost != null) {
            model.tell("Saved the other files, but " + lost.getMessage());
            return;
          }
          model.tell(
              index == 0
                  ? "Saved as " + saved.toAbsolutePath()
                  : "Saved " + files.size() + " files in " + downloads.toAbsolutePath());
        },
        failure -> {
          if (index + 1 < files.size() && failure instanceof FileException it && it.isLost()) {
            save(files, index + 1, it);
            return;
          }
          fetching.removeAll(files);
          model.failed(failure);
        });
  }

  /**
   * Cancels what waits for a key in the open chat and the files that are being sent there, and all
   * files that are being saved.
   */
  void cancel() {
    Chat chat = model.requireOpen();
    fetching.forEach(FileDownload::cancel);
    boolean found = model.core.cancel(chat) || !fetching.isEmpty();
    model.tell(found ? "Cancelled." : "No file is on its way.");
  }

  private static int parse(String number) {
    return number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 0;
  }
}
