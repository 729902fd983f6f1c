package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.FileUpload;
import dev.parley.protocol.Hash;

/**
 * A text to send, with its options.
 *
 * @param text may be empty if there is a file
 * @param replyTo the id of the message that it answers, or null
 * @param file null for none
 */
@Stable
public record Outgoing(
    String text, Hash replyTo, FileUpload file, WriteConcern concern, Fallback fallback) {

  /** A text that is sent only if it can be encrypted, except in channels and very large groups. */
  public static Outgoing of(String text) {
    return new Outgoing(text, null, null, WriteConcern.ACCEPTED, Fallback.NONE);
  }

  public Outgoing withReplyTo(Hash id) {
    return new Outgoing(text, id, file, concern, fallback);
  }

  public Outgoing withFile(FileUpload upload) {
    return new Outgoing(text, replyTo, upload, concern, fallback);
  }

  public Outgoing withConcern(WriteConcern other) {
    return new Outgoing(text, replyTo, file, other, fallback);
  }

  public Outgoing withFallback(Fallback other) {
    return new Outgoing(text, replyTo, file, concern, other);
  }

  Content.Text content() {
    return new Content.Text(text, replyTo, file == null ? null : file.file());
  }
}
