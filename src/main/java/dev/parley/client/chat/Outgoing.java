package dev.parley.client.chat;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A text to send, with its options.
 *
 * @param text may be empty if there are files
 * @param replyTo the id of the message that it answers, or null
 * @param files at most 32, which readers see as an album
 * @param forwarded whether it is marked as taken from another chat
 * @param isEncrypted false if every node may read it
 * @param poll null unless it is a poll, which has no other text, no files and no markup
 */
@Stable
@NullMarked
public record Outgoing(
    String text,
    @Nullable Hash replyTo,
    List<FileUpload> files,
    Markup markup,
    boolean forwarded,
    WriteConcern concern,
    boolean isEncrypted,
    @Nullable Poll poll) {

  public Outgoing {
    files = List.copyOf(files);
  }

  public Outgoing(
      String text, @Nullable Hash replyTo, List<FileUpload> files, WriteConcern concern) {
    this(text, replyTo, files, Markup.NONE, false, concern, true, null);
  }

  /** A text that is sent only if it can be encrypted. */
  public static Outgoing of(String text) {
    return new Outgoing(text, null, List.of(), WriteConcern.ACCEPTED);
  }

  /** A poll or an event. */
  public static Outgoing of(Poll poll) {
    return new Outgoing(
        poll.text(), null, List.of(), Markup.NONE, false, WriteConcern.ACCEPTED, true, poll);
  }

  /**
   * A text of another chat. Its mentions become plain names: they name people of that chat, and the
   * words that they cover were never shown to the user.
   *
   * @param name of a mentioned user; empty if the address must stand for it
   */
  static Outgoing forwarding(Content.Text text, Function<Address, String> name) {
    Function<Mention, String> label =
        one -> {
          String words = one.isAll() ? "all" : name.apply(one.user());
          return "@" + (words.isEmpty() ? one.user() : words);
        };
    return new Outgoing(
        Markdown.withLabels(text.text(), text.markup(), label),
        null,
        List.of(),
        new Markup(text.markup().markdown(), List.of()),
        true,
        WriteConcern.COMMITTED,
        true,
        text.poll());
  }

  public Outgoing withReplyTo(@Nullable Hash id) {
    return new Outgoing(text, id, files, markup, forwarded, concern, isEncrypted, poll);
  }

  /** Adds a file after those that it has. */
  public Outgoing withFile(FileUpload upload) {
    List<FileUpload> all = Stream.concat(files.stream(), Stream.of(upload)).toList();
    return new Outgoing(text, replyTo, all, markup, forwarded, concern, isEncrypted, poll);
  }

  public Outgoing withMarkup(Markup other) {
    return new Outgoing(text, replyTo, files, other, forwarded, concern, isEncrypted, poll);
  }

  public Outgoing withConcern(WriteConcern other) {
    return new Outgoing(text, replyTo, files, markup, forwarded, other, isEncrypted, poll);
  }

  /** Sends it so that every node can read it, such as to a client without encryption. */
  public Outgoing unencrypted() {
    return new Outgoing(text, replyTo, files, markup, forwarded, concern, false, poll);
  }

  @Internal
  public Content.Text content() {
    List<Attachment> attached = files.stream().map(FileUpload::file).toList();
    return new Content.Text(text, replyTo, attached, markup, forwarded, Duration.ZERO, null, poll);
  }
}
