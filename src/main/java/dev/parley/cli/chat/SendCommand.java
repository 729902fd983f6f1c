package dev.parley.cli.chat;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Attachment;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley chat send`: sends one message.
final class SendCommand extends Command implements Callable<Void> {

  private final ChatCommand chat;
  private final Argument<String> to = parameter(ChatCommand.RECIPIENT, String.class);
  private final Argument<@Nullable String> text =
      parameter("TEXT", String.class, TEXT_HELP).optional();
  private final Argument<List<Path>> files =
      repeatableOption(
          "--file",
          "PATH",
          Path.class,
          "Attach this file; repeatable, up to 32 times. TEXT is then optional.",
          "If the command is interrupted, run it again to resume.");
  private final Argument<@Nullable String> reply =
      option(
          "--reply",
          "ID",
          String.class,
          "Answer the message whose id begins with this; `read --ids` shows the ids.");
  private final MarkupOption markup = new MarkupOption(this);
  private final Argument<Boolean> committed =
      flag("--committed", "Wait until the node has written it to disk.");
  private final Argument<Boolean> replicated =
      flag(
          "--replicated",
          "Wait until a second node has it too, for a second at most.",
          "Prints `replicated` if one has, and `committed` if not; then it exits with 1.");
  private final Argument<Boolean> plain =
      flag(
          "--unencrypted",
          "Send it so that every node can read it, for example to somebody who has no key.");

  SendCommand(ChatCommand chat) {
    super(
        "Send a message.", "It may use Markdown, and mention people with @name, @ADDRESS or @all.");
    this.chat = chat;
  }

  @Override
  public @Nullable Void call() throws IOException {
    if (text.get() == null && files.get().isEmpty()) {
      throw wrongUsage("Missing required parameter: 'TEXT'");
    } else if (files.get().size() > Attachment.MAX_FILES) {
      throw wrongUsage("a message can have at most " + Attachment.MAX_FILES + " files");
    }
    String words = textOrInput(Objects.requireNonNullElse(text.get(), ""));
    List<FileUpload> uploads = uploads();
    try (BlockingClient link = uploads.isEmpty() ? chat.open() : chat.openWithEventLoop()) {
      // Syncs the shared settings first, since only another device may know the dialog's timer.
      link.syncIfDue();
      Recipient recipient = link.resolve().chat(to.get());
      Hash replyTo =
          reply.get() == null
              ? null
              : new MessageLookup(link.chat(), recipient).wholeId(reply.get());
      Outgoing message =
          Outgoing.of(words)
              .withReplyTo(replyTo)
              .withFiles(uploads)
              .withConcern(concern())
              .withMarkup(markup.of(link, recipient, words));
      Sent sent =
          link.await(link.chat().send(recipient, plain.get() ? message.unencrypted() : message));
      chat.print(sent);
      ChatFormat format = new ChatFormat(link);
      format.blocked(recipient).ifPresent(err()::println);
      format.newReaders(recipient).forEach(err()::println);
      if (replicated.get() && !sent.receipt().isReplicated()) {
        throw new Failure(
            "the message was sent, but no second node has confirmed it; a peer can confirm only"
                + " if it is in the same private network or in http.other_nodes");
      }
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, "--unencrypted");
    }
    return null;
  }

  private WriteConcern concern() {
    if (replicated.get()) {
      return WriteConcern.REPLICATED;
    }
    return committed.get() ? WriteConcern.COMMITTED : WriteConcern.ACCEPTED;
  }

  private List<FileUpload> uploads() {
    ProgressLines progress = new ProgressLines(err());
    List<FileUpload> uploads = new ArrayList<>();
    for (Path path : files.get()) {
      try {
        FileUpload upload = FileUpload.of(path);
        uploads.add(upload.onProgress(progress.of(upload.file())));
      } catch (IOException e) {
        throw new Failure("cannot read " + path + ": " + FailureText.of(e));
      }
    }
    return uploads;
  }
}
