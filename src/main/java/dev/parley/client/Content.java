package dev.parley.client;

import dev.parley.base.Emoji;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.protocol.Hash;
import java.time.Duration;
import java.util.List;

/**
 * What a message says. Switch over its {@link #type}, so that the compiler finds every place that a
 * new type needs.
 */
@Stable
public sealed interface Content {

  /**
   * The longest text, in bytes of UTF-8, that can be encrypted with one file and all other items.
   */
  int MAX_TEXT_BYTES = 42 * 1024;

  /** The types of content, with their {@code msg_type}. */
  enum Type {
    TEXT(0, true),

    MOVED(10, true),
    REACTION(11, false),
    EDIT(12, false),
    DELETE(13, false),
    TIMER(14, true),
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

    /** Whether it changes other messages: a reaction, an edit or a delete. */
    public boolean isChange() {
      return this == REACTION || this == EDIT || this == DELETE;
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

  /** The ids of the messages that it changes; empty unless it is a reaction, edit or delete. */
  default List<Hash> targets() {
    return List.of();
  }

  /** How to show its {@link #text}. */
  default Markup markup() {
    return Markup.NONE;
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

  /** Parses the fields of a message. What is malformed becomes {@link Unknown}. */
  static Content of(Draft fields) {
    return ContentCodec.decode(fields);
  }

  /**
   * A text, files, or both.
   *
   * @param replyTo the id of the message that this one answers, or null
   * @param files at most {@link Attachment#MAX_FILES}
   * @param forwarded whether the author took it from another chat
   * @param timer how long after its signed time it disappears, in whole seconds; zero for never
   * @param previous null for none
   */
  record Text(
      String text,
      Hash replyTo,
      List<Attachment> files,
      Markup markup,
      boolean forwarded,
      Duration timer,
      Previous previous)
      implements Content {

    public Text {
      ContentCodec.checkTimer(timer);
      if (files.size() > Attachment.MAX_FILES) {
        throw new Malformed("a message can have at most " + Attachment.MAX_FILES + " files");
      }
      files = List.copyOf(files);
    }

    public Text(String text, Hash replyTo, List<Attachment> files) {
      this(text, replyTo, files, Markup.NONE, false, Duration.ZERO, null);
    }

    public static Text of(String text) {
      return new Text(text, null, List.of());
    }

    public Text withText(String newText) {
      return new Text(newText, replyTo, files, markup, forwarded, timer, previous);
    }

    public Text withReplyTo(Hash newReplyTo) {
      return new Text(text, newReplyTo, files, markup, forwarded, timer, previous);
    }

    public Text withFiles(List<Attachment> newFiles) {
      return new Text(text, replyTo, newFiles, markup, forwarded, timer, previous);
    }

    public Text withMarkup(Markup newMarkup) {
      return new Text(text, replyTo, files, newMarkup, forwarded, timer, previous);
    }

    public Text withForwarded(boolean newForwarded) {
      return new Text(text, replyTo, files, markup, newForwarded, timer, previous);
    }

    public Text withTimer(Duration newTimer) {
      return new Text(text, replyTo, files, markup, forwarded, newTimer, previous);
    }

    public Text withPrevious(Previous newPrevious) {
      return new Text(text, replyTo, files, markup, forwarded, timer, newPrevious);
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
      if (!text.isEmpty() || files.isEmpty()) {
        return text;
      }
      return files.size() == 1 ? files.get(0).label() : "[" + files.size() + " files]";
    }

    @Override
    public String searchText() {
      return files.stream().map(Attachment::name).reduce(text, (all, name) -> all + ' ' + name);
    }
  }

  /**
   * The author's last text in the same chat. With it, readers notice that a message is missing.
   *
   * @param ts its signed time, in Unix milliseconds
   */
  record Previous(Hash id, long ts) {}

  /**
   * The author's reaction to a text. It replaces the author's earlier one.
   *
   * @param emoji one emoji, or empty to take the reaction back
   */
  record Reaction(Hash target, String emoji) implements Content {

    public Reaction {
      if (!isValid(emoji)) {
        throw new Malformed("emoji", "must be one emoji");
      }
    }

    /** Whether a text is one emoji, or empty. */
    public static boolean isValid(String emoji) {
      return emoji.isEmpty() || Emoji.isOne(emoji);
    }

    @Override
    public Type type() {
      return Type.REACTION;
    }

    @Override
    public String text() {
      return emoji;
    }

    @Override
    public List<Hash> targets() {
      return List.of(target);
    }

    @Override
    public String searchText() {
      return "";
    }
  }

  /**
   * New words for a text of the same author.
   *
   * @param target the original text, never an earlier edit
   */
  record Edit(Hash target, String text, Markup markup) implements Content {

    @Override
    public Type type() {
      return Type.EDIT;
    }

    @Override
    public List<Hash> targets() {
      return List.of(target);
    }
  }

  /** Deletes texts for everybody: those of the author or, if an admin sends it, anybody's. */
  record Delete(List<Hash> targets) implements Content {

    public static final int MAX_TARGETS = 16;

    public Delete {
      if (targets.isEmpty() || targets.size() > MAX_TARGETS) {
        throw new Malformed("targets", "must be 1 to " + MAX_TARGETS + " messages");
      }
      targets = List.copyOf(targets);
    }

    @Override
    public Type type() {
      return Type.DELETE;
    }
  }

  /**
   * Sets the time after which new texts in a dialog disappear. A group's timer is in its ops.
   *
   * @param duration whole seconds; zero turns the timer off
   */
  record Timer(Duration duration) implements Content {

    public Timer {
      ContentCodec.checkTimer(duration);
    }

    @Override
    public Type type() {
      return Type.TIMER;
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
