package dev.parley.cli.chat;

import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.protocol.Message;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A message with its attachment. */
record MessageFile(Message message, Attachment file) {

  private static final int PAGE = 500;

  private static final int SHOWN_DIGITS = 8;

  static Optional<Attachment> in(ReadMessage read) {
    return read.content() instanceof Content.Text text
        ? Optional.ofNullable(text.file())
        : Optional.empty();
  }

  /** The prefix of a message's id, which users type to select its file. */
  static String id(Message message) {
    return message.key().toHex().substring(0, SHOWN_DIGITS);
  }

  /**
   * Finds a file in a chat.
   *
   * @param id the beginning of the message's id; empty for the latest file
   */
  static MessageFile find(BlockingClient link, Recipient with, String id) {
    MessageFilter filter = MessageFilter.latest(PAGE);
    while (filter != null) {
      ReadPage page = link.await(link.encrypted().messages(with, filter));
      List<MessageFile> found =
          page.messages().stream()
              .filter(read -> read.message().key().toHex().startsWith(id))
              .flatMap(read -> in(read).map(file -> new MessageFile(read.message(), file)).stream())
              .toList();
      if (found.size() > 1 && !id.isEmpty()) {
        throw new Failure("several files begin with " + id + ": write more of the id");
      } else if (!found.isEmpty()) {
        return found.get(0);
      }
      filter = page.next() == null ? null : filter.next(page.next());
    }
    throw new Failure(id.isEmpty() ? "there is no file in this chat" : "there is no file " + id);
  }

  /** Downloads the file and saves it in a directory. */
  Path save(BlockingClient link, Recipient with, Path directory) {
    long sentMs = message.signed().originTs();
    byte[] content = link.await(link.encrypted().file(with, message.author(), sentMs, file));
    try {
      return file.save(directory, content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
