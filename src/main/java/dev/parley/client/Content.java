package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;

/**
 * What a message says. Switch over its {@link #type}, so that the compiler finds every place that a
 * new type needs.
 */
@Stable
public sealed interface Content {

  /** The types of content, with their {@code msg_type}. */
  enum Type {
    TEXT(0, true),
    GIVES_KEYS(2, false),
    ASKS_FOR_KEYS(3, true),
    FILE_PART(Message.PART, false),
    MOVED(10, true),
    UNKNOWN(-1, true),
    UNREADABLE(-1, true);

    private static final int SEALED = 3;
    private static final int LAST_RESERVED = 9;

    private final int number;
    private final boolean isShown;

    Type(int number, boolean isShown) {
      this.number = number;
      this.isShown = isShown;
    }

    /** The type with this {@code msg_type}, or {@link #UNKNOWN}. */
    public static Type of(int number) {
      for (Type type : values()) {
        if (type.number == number) {
          return type;
        }
      }
      return UNKNOWN;
    }

    /** The {@code msg_type} of an encrypted record. It tells only whether a text is inside. */
    public static int sealed(int inner) {
      return inner == TEXT.number ? inner : SEALED;
    }

    /** Whether a {@code msg_type} is reserved for encryption. */
    public static boolean isReserved(int number) {
      return number > TEXT.number && number <= LAST_RESERVED;
    }

    /** The {@code msg_type}; -1 if the type has none of its own. */
    public int number() {
      return number;
    }

    /** Whether people see it as a message in the chat. Otherwise it is meant for their clients. */
    public boolean isShown() {
      return isShown;
    }
  }

  Type type();

  /** The words that the author wrote; empty if there are none. They are not escaped. */
  default String text() {
    return "";
  }

  /** The id of the message that it refers to, which is then quoted; null for none. */
  default Hash refersTo() {
    return null;
  }

  /** A short description for a list of conversations; may be empty. */
  default String summary() {
    return text();
  }

  /** The words by which a search finds the message. */
  default String searchText() {
    return text();
  }

  /**
   * Encodes it for sending.
   *
   * @throws IllegalArgumentException if it is {@link Unreadable}
   */
  default Draft toDraft() {
    return ContentCodec.encode(this);
  }

  /**
   * Parses the fields of a message. What is malformed becomes {@link Unknown}.
   *
   * @param wasEncrypted keys and requests for keys count only if they were encrypted
   */
  static Content of(Draft fields, boolean wasEncrypted) {
    return ContentCodec.decode(fields, wasEncrypted);
  }

  /**
   * A text, a file, or both.
   *
   * @param replyTo the id of the message that this one answers, or null
   * @param file null for none
   */
  record Text(String text, Hash replyTo, Attachment file) implements Content {

    public static Text of(String text) {
      return new Text(text, null, null);
    }

    @Override
    public Type type() {
      return Type.TEXT;
    }

    @Override
    public Hash refersTo() {
      return replyTo;
    }

    @Override
    public String summary() {
      return text.isEmpty() && file != null ? file.label() : text;
    }

    @Override
    public String searchText() {
      return file == null ? text : text + ' ' + file.name();
    }
  }

  /** The keys of earlier messages, one after the other. */
  record GivesKeys(Bytes keys) implements Content {

    @Override
    public Type type() {
      return Type.GIVES_KEYS;
    }

    /** Omits the keys, which a log must not contain. */
    @Override
    public String toString() {
      return "GivesKeys";
    }
  }

  /** A request for the keys of the messages in a period, in Unix milliseconds. */
  record AsksForKeys(long fromMs, long toMs) implements Content {

    @Override
    public Type type() {
      return Type.ASKS_FOR_KEYS;
    }
  }

  /** An encrypted part of an {@link Attachment}. */
  record FilePart(Bytes sealed) implements Content {

    @Override
    public Type type() {
      return Type.FILE_PART;
    }
  }

  /** The author says that another group replaces this one. */
  record Moved(Hash chat) implements Content {

    @Override
    public Type type() {
      return Type.MOVED;
    }

    /** Made from the id, so that the text cannot name another group than the one to follow. */
    @Override
    public String text() {
      return "This group goes on as " + chat;
    }
  }

  /** Content of an application or of a newer version, or content that is malformed. */
  record Unknown(Draft fields) implements Content {

    @Override
    public Type type() {
      return Type.UNKNOWN;
    }

    @Override
    public String text() {
      return fields.text();
    }
  }

  /** Encrypted content that this device cannot decrypt. */
  record Unreadable() implements Content {

    @Override
    public Type type() {
      return Type.UNREADABLE;
    }
  }
}
