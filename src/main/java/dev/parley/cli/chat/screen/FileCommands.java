package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import java.nio.file.Path;

/** Sends files, and saves those that others have sent. */
final class FileCommands {

  private final EncryptedClient client;
  private final ChatModel model;
  private final ScreenCallbacks answers;
  private final Outbox outbox;
  private final Path downloads;

  /**
   * @param downloads where files are saved
   */
  FileCommands(
      EncryptedClient client,
      ChatModel model,
      ScreenCallbacks answers,
      Outbox outbox,
      Path downloads) {
    this.client = client;
    this.model = model;
    this.answers = answers;
    this.outbox = outbox;
    this.downloads = downloads;
  }

  void send(Chat chat, LocalFile file) {
    answers.use(
        client.plain().compute(file::read),
        upload -> {
          if (!outbox.send(chat, file.text(), upload, Fallback.NONE)) {
            model.notice = "Too many files are waiting for a connection.";
          }
        });
  }

  /**
   * Saves a file.
   *
   * @param number the number that is shown after the message; empty for the latest file
   */
  void save(Chat chat, String number) {
    int wanted = number.isEmpty() ? chat.newestFile() : parse(number);
    Entry entry = chat.file(wanted).orElseThrow(() -> new Malformed("there is no such file"));
    model.notice = "Fetching " + entry.file().label() + " …";
    answers.use(
        client
            .file(chat.recipient, entry.author(), entry.ts(), entry.file())
            .compose(
                content -> client.plain().compute(() -> entry.file().save(downloads, content))),
        saved -> model.notice = "Saved as " + saved.toAbsolutePath());
  }

  private static int parse(String number) {
    return number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 0;
  }
}
