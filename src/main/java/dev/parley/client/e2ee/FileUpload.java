package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.Attachment;
import dev.parley.client.media.Picture;
import dev.parley.client.media.PictureMetadata;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/**
 * A file to send. It remembers which parts were sent, so that an interrupted upload can be resumed.
 */
@Stable
public final class FileUpload {

  private static final int MAX_SIDE = 0xffff;

  private final byte[] content;
  private final MessageKey key = MessageKey.random(SharedRandom.INSTANCE);
  private volatile Attachment file;
  private volatile int sent;

  private FileUpload(String name, byte[] content) {
    this.content = content;
    Optional<Picture> picture = Picture.of(content);
    int width = picture.map(Picture::width).orElse(0);
    int height = picture.map(Picture::height).orElse(0);
    file =
        new Attachment(
            Bytes.of(key.bytes()),
            sha256(content),
            content.length,
            0,
            Math.min(width, MAX_SIDE),
            Math.min(height, MAX_SIDE),
            Attachment.clean(name));
  }

  /**
   * Prepares a file. Metadata such as the location is removed from pictures.
   *
   * @throws Malformed if it is empty, or larger than {@link Attachment#MAX_BYTES}
   */
  public static FileUpload of(String name, byte[] content) {
    byte[] clean = PictureMetadata.remove(content);
    if (clean.length == 0 || clean.length > Attachment.MAX_BYTES) {
      throw new Malformed("file", "must have 1 byte to 2 MB");
    }
    return new FileUpload(name, clean);
  }

  static Hash sha256(byte[] content) {
    try {
      return Hash.of(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The file as the message describes it. */
  public Attachment file() {
    return file;
  }

  /** Restarts an upload that is too old: readers search only the hour before the message. */
  void begin(long nowMs, long maxAgeMs) {
    if (nowMs - file.since() > maxAgeMs) {
      sent = 0;
    }
  }

  boolean isSent() {
    return sent == file.parts();
  }

  Bytes next(MessageContext context) {
    return FilePart.seal(key, context, content, sent);
  }

  /** Records that the next part was sent. */
  void sent(long ts) {
    if (sent == 0) {
      Attachment old = file;
      file =
          new Attachment(
              old.key(), old.sha256(), old.size(), ts, old.width(), old.height(), old.name());
    }
    sent++;
  }
}
