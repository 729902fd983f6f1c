package dev.parley.client.chat;

import dev.parley.base.Preview;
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
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A text to send, with its options.
@Preview
public final class Outgoing {

  private final String text;
  private final @Nullable Hash replyTo;
  private final List<FileUpload> files;
  private final Markup markup;
  private final boolean forwarded;
  private final WriteConcern concern;
  private final boolean isEncrypted;
  private final @Nullable Poll poll;

  private Outgoing(
      String text,
      @Nullable Hash replyTo,
      List<FileUpload> files,
      Markup markup,
      boolean forwarded,
      WriteConcern concern,
      boolean isEncrypted,
      @Nullable Poll poll) {
    this.files = List.copyOf(files);
    this.text = text;
    this.replyTo = replyTo;
    this.markup = markup;
    this.forwarded = forwarded;
    this.concern = concern;
    this.isEncrypted = isEncrypted;
    this.poll = poll;
  }

  /// Creates a text message, which is sent only if it can be encrypted.
  public static Outgoing of(String text) {
    return new Outgoing(
        text, null, List.of(), Markup.NONE, false, WriteConcern.ACCEPTED, true, null);
  }

  /// Creates a message with a poll or an event.
  public static Outgoing of(Poll poll) {
    return new Outgoing(
        poll.text(), null, List.of(), Markup.NONE, false, WriteConcern.ACCEPTED, true, poll);
  }

  /// Creates a forwarded copy of a text. Mentions become plain names, because they refer to members
  /// of the original chat, and their raw text was never shown to the user.
  ///
  /// @param name resolves a mentioned user's name; if it is empty, the address is used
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
        Markup.of(text.markup().markdown(), List.of()),
        true,
        WriteConcern.COMMITTED,
        true,
        text.poll());
  }

  public Outgoing withReplyTo(@Nullable Hash id) {
    return new Outgoing(text, id, files, markup, forwarded, concern, isEncrypted, poll);
  }

  /// Returns a copy with one more attached file.
  public Outgoing withFile(FileUpload upload) {
    return withFiles(Stream.concat(files.stream(), Stream.of(upload)).toList());
  }

  /// Returns a copy with exactly these attached files.
  public Outgoing withFiles(List<FileUpload> all) {
    return new Outgoing(text, replyTo, all, markup, forwarded, concern, isEncrypted, poll);
  }

  public Outgoing withMarkup(Markup other) {
    return new Outgoing(text, replyTo, files, other, forwarded, concern, isEncrypted, poll);
  }

  public Outgoing withConcern(WriteConcern other) {
    return new Outgoing(text, replyTo, files, markup, forwarded, other, isEncrypted, poll);
  }

  /// Returns a copy that is sent in plaintext, for clients without encryption. Every node can read
  /// it.
  public Outgoing unencrypted() {
    return new Outgoing(text, replyTo, files, markup, forwarded, concern, false, poll);
  }

  Content.Text content() {
    List<Attachment> attached = files.stream().map(FileUpload::file).toList();
    return (poll == null ? Content.Text.of(text) : Content.Text.of(poll))
        .withReplyTo(replyTo)
        .withFiles(attached)
        .withMarkup(markup)
        .withForwarded(forwarded);
  }

  /// Returns the text; may be empty if there are files.
  public String text() {
    return text;
  }

  /// Returns the id of the quoted message, if this one is a reply.
  public @Nullable Hash replyTo() {
    return replyTo;
  }

  /// Returns at most 32 files, which readers see as an album.
  public List<FileUpload> files() {
    return files;
  }

  public Markup markup() {
    return markup;
  }

  public boolean forwarded() {
    return forwarded;
  }

  public WriteConcern concern() {
    return concern;
  }

  /// Returns false if the message is sent in plaintext.
  public boolean isEncrypted() {
    return isEncrypted;
  }

  /// Returns the poll, if any. A poll has no other text, files or markup.
  public @Nullable Poll poll() {
    return poll;
  }
}
