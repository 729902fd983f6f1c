package dev.parley.client;

import dev.parley.client.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Converts between {@link Content} and the type, text and control of a message. */
final class ContentCodec {

  private static final int REPLY_ITEM = 1;
  private static final int PERIOD_BYTES = 2 * Long.BYTES;

  private ContentCodec() {}

  static Content decode(Draft fields, boolean wasEncrypted) {
    Bytes control = fields.control();
    Content unknown = new Content.Unknown(fields);
    return switch (Content.Type.of(fields.type())) {
      case TEXT -> text(fields).orElse(unknown);
      case GIVES_KEYS -> wasEncrypted ? new Content.GivesKeys(control) : unknown;
      case ASKS_FOR_KEYS -> wasEncrypted ? period(control).orElse(unknown) : unknown;
      case FILE_PART -> new Content.FilePart(control);
      case MOVED -> control.length() == Hash.LENGTH ? new Content.Moved(hash(control)) : unknown;
      case UNKNOWN, UNREADABLE -> unknown;
    };
  }

  static Draft encode(Content content) {
    Bytes control =
        switch (content.type()) {
          case TEXT -> items((Content.Text) content);
          case GIVES_KEYS -> ((Content.GivesKeys) content).keys();
          case ASKS_FOR_KEYS -> period((Content.AsksForKeys) content);
          case FILE_PART -> ((Content.FilePart) content).sealed();
          case MOVED -> Bytes.of(((Content.Moved) content).chat().toArray());
          case UNKNOWN -> ((Content.Unknown) content).fields().control();
          case UNREADABLE -> throw new IllegalArgumentException("unreadable content can't be sent");
        };
    int type =
        content instanceof Content.Unknown other ? other.fields().type() : content.type().number();
    return new Draft(content.text(), type, control);
  }

  /** Empty if there is neither a text nor a file, but items that a newer version may know. */
  private static Optional<Content> text(Draft fields) {
    if (fields.control().isEmpty()) {
      return Optional.of(Content.Text.of(fields.text()));
    }
    Attachment file = Attachment.in(fields.control()).orElse(null);
    return fields.text().isEmpty() && file == null
        ? Optional.empty()
        : Optional.of(new Content.Text(fields.text(), replyTo(fields.control()), file));
  }

  /** Only the first item of its type counts, even if it is malformed. */
  private static Hash replyTo(Bytes control) {
    for (Item item : Item.all(control)) {
      if (item.type() == REPLY_ITEM) {
        return item.value().length() == Hash.LENGTH ? hash(item.value()) : null;
      }
    }
    return null;
  }

  private static Bytes items(Content.Text text) {
    ByteArrayOutputStream items = new ByteArrayOutputStream();
    if (text.replyTo() != null) {
      items.writeBytes(new Item(REPLY_ITEM, text.replyTo()).encode().view());
    }
    if (text.file() != null) {
      items.writeBytes(text.file().toControl().view());
    }
    return Bytes.of(items.toByteArray());
  }

  private static Optional<Content> period(Bytes control) {
    if (control.length() != PERIOD_BYTES) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(control.view());
    long fromMs = in.getLong();
    long toMs = in.getLong();
    return fromMs < 0 || fromMs > toMs || toMs > Hlc.MAX_PHYSICAL_MS
        ? Optional.empty()
        : Optional.of(new Content.AsksForKeys(fromMs, toMs));
  }

  private static Bytes period(Content.AsksForKeys request) {
    ByteBuffer out = ByteBuffer.allocate(PERIOD_BYTES);
    return Bytes.of(out.putLong(request.fromMs()).putLong(request.toMs()).array());
  }

  private static Hash hash(Bytes bytes) {
    return Hash.of(bytes.toArray());
  }
}
