package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.Entry;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.e2ee.EncryptedClient;
import java.nio.file.Path;

/** Sends files, and saves those that others have sent. */
final class FileCommands {

  private final EncryptedClient client;
  private final ScreenModel model;
  private final Path downloads;

  /**
   * @param downloads where files are saved
   */
  FileCommands(EncryptedClient client, ScreenModel model, Path downloads) {
    this.client = client;
    this.model = model;
    this.downloads = downloads;
  }

  void send(Chat chat, LocalFile file) {
    Outgoing message = Outgoing.of(file.text()).withMarkup(model.markup(chat, file.text()));
    model.core.use(
        client.plain().compute(file::read),
        upload -> {
          if (!model.send(chat, message.withFile(upload))) {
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
    model.core.use(
        model
            .core
            .download(chat, entry)
            .compose(
                content -> client.plain().compute(() -> entry.file().save(downloads, content))),
        saved -> model.notice = "Saved as " + saved.toAbsolutePath());
  }

  private static int parse(String number) {
    return number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 0;
  }
}
