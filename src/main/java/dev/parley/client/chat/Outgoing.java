package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.Markup;
import dev.parley.client.Mention;
import dev.parley.client.WriteConcern;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.FileUpload;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.function.Function;

/**
 * A text to send, with its options.
 *
 * @param text may be empty if there is a file
 * @param replyTo the id of the message that it answers, or null
 * @param file null for none
 * @param forwarded whether it is marked as taken from another chat
 */
@Stable
public record Outgoing(
    String text,
    Hash replyTo,
    FileUpload file,
    Markup markup,
    boolean forwarded,
    WriteConcern concern,
    Fallback fallback) {

  public Outgoing(
      String text, Hash replyTo, FileUpload file, WriteConcern concern, Fallback fallback) {
    this(text, replyTo, file, Markup.NONE, false, concern, fallback);
  }

  /** A text that is sent only if it can be encrypted, except in channels and very large groups. */
  public static Outgoing of(String text) {
    return new Outgoing(text, null, null, WriteConcern.ACCEPTED, Fallback.NONE);
  }

  /**
   * A text of another chat. Its mentions become plain names: they name people of that chat, and the
   * words that they cover were never shown to the user.
   *
   * @param file the content of its file, which gets a new key; null if it has none
   * @param name of a mentioned user; empty if the address must stand for it
   */
  static Outgoing forwarding(Content.Text text, byte[] file, Function<Address, String> name) {
    Function<Mention, String> label =
        one -> {
          String words = one.isAll() ? "all" : name.apply(one.user());
          return "@" + (words.isEmpty() ? one.user() : words);
        };
    return new Outgoing(
        Markdown.withLabels(text.text(), text.markup(), label),
        null,
        file == null ? null : FileUpload.of(text.file().name(), file),
        new Markup(text.markup().markdown(), List.of()),
        true,
        WriteConcern.COMMITTED,
        Fallback.NONE);
  }

  public Outgoing withReplyTo(Hash id) {
    return new Outgoing(text, id, file, markup, forwarded, concern, fallback);
  }

  public Outgoing withFile(FileUpload upload) {
    return new Outgoing(text, replyTo, upload, markup, forwarded, concern, fallback);
  }

  public Outgoing withMarkup(Markup other) {
    return new Outgoing(text, replyTo, file, other, forwarded, concern, fallback);
  }

  public Outgoing withConcern(WriteConcern other) {
    return new Outgoing(text, replyTo, file, markup, forwarded, other, fallback);
  }

  public Outgoing withFallback(Fallback other) {
    return new Outgoing(text, replyTo, file, markup, forwarded, concern, other);
  }

  Content.Text content() {
    return new Content.Text(text, replyTo, file == null ? null : file.file())
        .withMarkup(markup)
        .withForwarded(forwarded);
  }
}
