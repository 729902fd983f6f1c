package dev.parley.cli.chat;

import static dev.parley.cli.shell.Await.await;

import dev.parley.cli.shell.Failure;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.content.Attachment;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileException;
import dev.parley.protocol.Hash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// Finds the message of a chat whose id begins with what a user has typed.
record MessageLookup(ChatClient client, Recipient with) {

  private static final int PAGE = 500;
  private static final int SHOWN_DIGITS = 8;

  /// The prefix of a message's id, which users type to select it.
  static String id(Hash message) {
    return message.toHex().substring(0, SHOWN_DIGITS);
  }

  /// Finds a message with a file.
  ///
  /// @param id empty for the latest one
  ChatMessage file(String id) {
    return find("file", id, message -> !message.files().isEmpty());
  }

  /// Expands a prefix to a full message id. A full id needs no request.
  Hash wholeId(String id) {
    if (!id.matches("[0-9a-f]{4,64}")) {
      throw new Failure(
          "the id of a message is the 4 to 64 hex digits that begin its line, as in `read --ids`");
    }
    return id.length() == 2 * Hash.LENGTH ? Hash.parse(id) : find("message", id, _ -> true).id();
  }

  private ChatMessage find(String noun, String id, Predicate<ChatMessage> wanted) {
    MessageFilter filter = MessageFilter.latest(PAGE);
    while (filter != null) {
      ChatPage page = await(client.messages(with, filter)).page();
      List<ChatMessage> found =
          page.messages().stream()
              .filter(message -> message.id().toHex().startsWith(id))
              .filter(wanted)
              .toList();
      if (found.size() > 1 && !id.isEmpty()) {
        throw new Failure("several " + noun + "s begin with " + id + ": write more of the id");
      } else if (!found.isEmpty()) {
        return found.getFirst();
      }
      filter = page.next() == null ? null : filter.next(page.next());
    }
    throw new Failure(
        "there is no " + noun + ' ' + (id.isEmpty() ? "in this chat" : "with the id " + id));
  }

  /// Saves the files of a message. If some are lost, it fails after saving the others.
  void save(
      ChatMessage message,
      Path directory,
      ProgressLines progress,
      BiConsumer<Attachment, Path> saved) {
    List<String> lost = new ArrayList<>();
    for (FileDownload file : message.downloads()) {
      file.onProgress(progress.of(file.file()));
      try {
        saved.accept(file.file(), await(client.save(file, directory)));
      } catch (FileException e) {
        if (!e.isLost()) {
          throw e;
        }
        lost.add(e.getMessage());
      }
    }
    if (!lost.isEmpty()) {
      throw new Failure(String.join("; ", lost));
    }
  }
}
