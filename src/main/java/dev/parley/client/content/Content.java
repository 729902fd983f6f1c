package dev.parley.client.content;

import dev.parley.base.Emoji;
import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Directive;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The parsed content of a message. Each kind has a nested class and a constant in [Type].
@Stable
public sealed interface Content {

  /// The longest text, in bytes of UTF-8, that can be encrypted with one file and all other items.
  int MAX_TEXT_BYTES = 42 * 1024;

  /// The table of the kinds of message: the `msg_type`, what it is for, and its parser.
  enum Type {
    TEXT(0, Use.SHOWN, Text::parse),
    MOVED(10, Use.SHOWN, Moved::parse),
    REACTION(11, Use.RESPONSE, Reaction::parse),
    EDIT(12, Use.CHANGE, Edit::parse),
    DELETE(13, Use.CHANGE, Delete::parse),
    RESTORE(22, Use.CHANGE, Restore::parse),
    TIMER(14, Use.SHOWN, Timer::parse),
    VOTE(19, Use.RESPONSE, Response::parse),
    /// A response that is not a vote. For their shared number, [#of] returns [#VOTE].
    RESPONSE(19, Use.RESPONSE, Response::parse),
    UNKNOWN(-1, Use.SHOWN, _ -> Optional.empty()),
    UNREADABLE(-1, Use.SHOWN, _ -> Optional.empty());

    private enum Use {
      /// Displayed as a line in the chat.
      SHOWN,
      /// Modifies other messages, and is not displayed itself.
      CHANGE,
      /// A change that the readers of a channel may send too.
      RESPONSE
    }

    private final int number;
    private final Use use;

    /// Parses content of this type, and returns empty for malformed fields.
    private final Function<Draft, Optional<Content>> parser;

    Type(int number, Use use, Function<Draft, Optional<Content>> parser) {
      this.number = number;
      this.use = use;
      this.parser = parser;
    }

    /// Returns the type with this `msg_type`, or [#UNKNOWN].
    public static Type of(int number) {
      for (Type type : values()) {
        if (type.number == number) {
          return type;
        }
      }
      return UNKNOWN;
    }

    /// Returns the `msg_type`; -1 if the type has none of its own.
    public int number() {
      return number;
    }

    /// Returns whether messages of this type are displayed, as opposed to only processed by
    /// clients.
    public boolean isShown() {
      return use == Use.SHOWN;
    }

    /// Returns whether messages of this type modify others, as reactions, edits and deletes do.
    public boolean isChange() {
      return !isShown();
    }

    /// Returns whether the read-only members of a channel may send this type too.
    public boolean isResponse() {
      return use == Use.RESPONSE;
    }
  }

  Type type();

  /// Returns the words that the author wrote; empty if there are none. They are not escaped.
  default String text() {
    return "";
  }

  /// Returns the id of the quoted message, if any.
  default @Nullable Hash refersTo() {
    return null;
  }

  /// Returns the ids of the messages that this [`change`][Type#isChange] modifies; otherwise empty.
  default List<Hash> targets() {
    return List.of();
  }

  /// Returns a copy of this change with another target. Each kind with [#targets] overrides it.
  default Content withTarget(Hash other) {
    return this;
  }

  /// Returns the formatting and mentions of the [#text].
  default Markup markup() {
    return Markup.NONE;
  }

  /// Returns a short description for a list of conversations; may be empty.
  default String summary() {
    return text();
  }

  /// Returns the text that full-text search matches.
  default String searchText() {
    return text();
  }

  /// Encodes this content for sending.
  ///
  /// @throws IllegalArgumentException if the content is [Unreadable]
  Draft toDraft();

  /// Parses the fields of a message. Malformed content becomes [Unknown].
  static Content of(Draft fields) {
    return Type.of(fields.type()).parser.apply(fields).orElseGet(() -> new Unknown(fields));
  }

  private static Draft draft(Content content, Bytes control) {
    return Draft.of(content.text(), content.type().number(), control);
  }

  /// A text, files, or both.
  final class Text implements Content {

    private final String text;
    private final @Nullable Hash replyTo;
    private final List<Attachment> files;
    private final Markup markup;
    private final boolean forwarded;
    private final Duration timer;
    private final @Nullable Previous previous;
    private final @Nullable Poll poll;

    /// The item that makes the text an event or a call; see [TextFormat].
    private final @Nullable Item card;

    private Text(
        String text,
        @Nullable Hash replyTo,
        List<Attachment> files,
        Markup markup,
        boolean forwarded,
        Duration timer,
        @Nullable Previous previous,
        @Nullable Poll poll,
        @Nullable Item card) {
      Timer.check(timer);
      if (files.size() > Attachment.MAX_FILES) {
        throw new MalformedException(
            "a message can have at most " + Attachment.MAX_FILES + " files");
      }
      this.files = List.copyOf(files);
      if (poll != null
          && !(text.equals(poll.text()) && files.isEmpty() && markup.equals(Markup.NONE))) {
        throw new MalformedException("a poll has no other text, no files and no markup");
      }
      this.text = text;
      this.replyTo = replyTo;
      this.markup = markup;
      this.forwarded = forwarded;
      this.timer = timer;
      this.previous = previous;
      this.poll = poll;
      this.card = card;
    }

    public static Text of(String text) {
      return new Text(text, null, List.of(), Markup.NONE, false, Duration.ZERO, null, null, null);
    }

    public static Text of(Poll poll) {
      return new Text(
          poll.text(), null, List.of(), Markup.NONE, false, Duration.ZERO, null, poll, null);
    }

    /// Parses a text; empty if there are neither words nor a file, since the message may be from a
    /// newer version.
    private static Optional<Content> parse(Draft fields) {
      if (fields.control().isEmpty()) {
        return Optional.of(of(fields.text()));
      }
      List<Attachment> files = AttachmentImpl.in(fields.control());
      if (fields.text().isEmpty() && files.isEmpty()) {
        return Optional.empty();
      }
      ContentItems items = new ContentItems(fields.control());
      Poll poll = null;
      Item card = null;
      if (files.isEmpty()) {
        // The order of precedence: a call, an event, a poll.
        card = items.callItem(fields.text()).or(() -> items.eventItem(fields.text())).orElse(null);
        poll = card == null ? items.poll(fields.text()).orElse(null) : null;
      }
      return Optional.of(
          new Text(
              fields.text(),
              items.target().orElse(null),
              files,
              poll == null && card == null ? items.markup(fields.text()) : Markup.NONE,
              items.isForwarded(),
              items.timer().orElse(Duration.ZERO),
              items.previous().orElse(null),
              poll,
              card));
    }

    @Override
    public Draft toDraft() {
      ContentItems items = new ContentItems();
      if (replyTo != null) {
        items.addTargets(List.of(replyTo));
      }
      items.addFiles(files);
      if (!timer.isZero()) {
        items.addTimer(timer);
      }
      items.addMarkup(text, markup);
      if (forwarded) {
        items.addForwarded();
      }
      if (previous != null) {
        items.addPrevious(previous);
      }
      if (poll != null) {
        items.addPoll(poll);
      }
      if (card != null) {
        items.add(card);
      }
      return draft(this, items.encode());
    }

    /// Returns a copy with another text, and without the poll, event or call that the old text may
    /// have encoded.
    public Text withText(String newText) {
      return new Text(newText, replyTo, files, markup, forwarded, timer, previous, null, null);
    }

    public Text withReplyTo(@Nullable Hash newReplyTo) {
      return new Text(text, newReplyTo, files, markup, forwarded, timer, previous, poll, card);
    }

    public Text withFiles(List<Attachment> newFiles) {
      return new Text(text, replyTo, newFiles, markup, forwarded, timer, previous, poll, card);
    }

    public Text withMarkup(Markup newMarkup) {
      return new Text(text, replyTo, files, newMarkup, forwarded, timer, previous, poll, card);
    }

    public Text withForwarded(boolean newForwarded) {
      return new Text(text, replyTo, files, markup, newForwarded, timer, previous, poll, card);
    }

    public Text withTimer(Duration newTimer) {
      return new Text(text, replyTo, files, markup, forwarded, newTimer, previous, poll, card);
    }

    public Text withPrevious(@Nullable Previous newPrevious) {
      return new Text(text, replyTo, files, markup, forwarded, timer, newPrevious, poll, card);
    }

    @Override
    public Type type() {
      return Type.TEXT;
    }

    @Override
    public @Nullable Hash refersTo() {
      return replyTo;
    }

    @Override
    public String summary() {
      if (!text.isEmpty() || files.isEmpty()) {
        return text;
      }
      return files.size() == 1 ? files.getFirst().label() : "[" + files.size() + " files]";
    }

    @Override
    public String searchText() {
      return files.stream().map(Attachment::name).reduce(text, (all, name) -> all + ' ' + name);
    }

    @Override
    public String text() {
      return text;
    }

    /// Returns the id of the quoted message, if this one is a reply.
    public @Nullable Hash replyTo() {
      return replyTo;
    }

    /// Returns at most [Attachment#MAX_FILES] files.
    public List<Attachment> files() {
      return files;
    }

    @Override
    public Markup markup() {
      return markup;
    }

    public boolean forwarded() {
      return forwarded;
    }

    /// Returns how long after its signed time this text disappears, in whole seconds; zero for
    /// never.
    public Duration timer() {
      return timer;
    }

    /// Returns the author's previous text in the chat, if any.
    public @Nullable Previous previous() {
      return previous;
    }

    /// Returns the poll that the text encodes, if any.
    public @Nullable Poll poll() {
      return poll;
    }

    @Nullable Item card() {
      return card;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Text that
          && text.equals(that.text)
          && Objects.equals(replyTo, that.replyTo)
          && files.equals(that.files)
          && markup.equals(that.markup)
          && forwarded == that.forwarded
          && timer.equals(that.timer)
          && Objects.equals(previous, that.previous)
          && Objects.equals(poll, that.poll)
          && Objects.equals(card, that.card);
    }

    @Override
    public int hashCode() {
      return Objects.hash(text, replyTo, files, markup, forwarded, timer, previous, poll, card);
    }

    @Override
    public String toString() {
      return "Text"
          + Arrays.asList(text, replyTo, files, markup, forwarded, timer, previous, poll, card);
    }
  }

  /// The author's last text in the same chat. With it, readers notice that a message is missing.
  ///
  /// @param ts the signed time of that text, in Unix milliseconds
  record Previous(Hash id, long ts) {}

  /// The author's reaction to a text. It replaces the author's earlier one.
  final class Reaction implements Content {

    private final Hash target;
    private final String emoji;

    private Reaction(Hash target, String emoji) {
      if (!isValid(emoji)) {
        throw new MalformedException("emoji", "must be one emoji");
      }
      this.target = target;
      this.emoji = emoji;
    }

    public static Reaction of(Hash target, String emoji) {
      return new Reaction(target, emoji);
    }

    /// Returns whether a text is one emoji, or empty.
    public static boolean isValid(String emoji) {
      return emoji.isEmpty() || Emoji.isOne(emoji);
    }

    private static Optional<Content> parse(Draft fields) {
      return new ContentItems(fields.control())
          .target()
          .filter(_ -> isValid(fields.text()))
          .map(target -> new Reaction(target, fields.text()));
    }

    @Override
    public Draft toDraft() {
      return draft(this, new ContentItems().addTargets(targets()).encode());
    }

    @Override
    public Content withTarget(Hash other) {
      return new Reaction(other, emoji);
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

    public Hash target() {
      return target;
    }

    /// Returns one emoji, or empty to retract the reaction.
    public String emoji() {
      return emoji;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Reaction that
          && target.equals(that.target)
          && emoji.equals(that.emoji);
    }

    @Override
    public int hashCode() {
      return Objects.hash(target, emoji);
    }

    @Override
    public String toString() {
      return "Reaction" + Arrays.asList(target, emoji);
    }
  }

  /// The author's vote in a poll. It replaces the author's earlier one.
  final class Vote implements Content {

    private final Hash target;
    private final List<Integer> options;
    private final Hash pollHash;

    private Vote(Hash target, List<Integer> options, Hash pollHash) {
      if (options.stream().anyMatch(option -> option < 0 || option >= Short.SIZE)) {
        throw new MalformedException("the poll has no such option");
      }
      this.options = options.stream().distinct().sorted().toList();
      this.target = target;
      this.pollHash = pollHash;
    }

    public static Vote of(Hash target, List<Integer> options, Hash pollHash) {
      return new Vote(target, options, pollHash);
    }

    /// Returns this vote as the general response that it is a case of.
    public Response toResponse() {
      int mask = options.stream().mapToInt(option -> 1 << option).sum();
      Bytes payload = Bytes.of(ByteBuffer.allocate(Short.BYTES).putShort((short) mask).array());
      return new Response(target, 0, Bytes.EMPTY, pollHash, payload);
    }

    @Override
    public Draft toDraft() {
      return toResponse().toDraft();
    }

    @Override
    public Content withTarget(Hash other) {
      return new Vote(other, options, pollHash);
    }

    @Override
    public Type type() {
      return Type.VOTE;
    }

    @Override
    public List<Hash> targets() {
      return List.of(target);
    }

    public Hash target() {
      return target;
    }

    /// Returns the indexes of the chosen options, from 0; none retracts the vote.
    public List<Integer> options() {
      return options;
    }

    /// Returns the [Poll#hash] of the poll that the author has seen.
    public Hash pollHash() {
      return pollHash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Vote that
          && target.equals(that.target)
          && options.equals(that.options)
          && pollHash.equals(that.pollHash);
    }

    @Override
    public int hashCode() {
      return Objects.hash(target, options, pollHash);
    }

    @Override
    public String toString() {
      return "Vote" + Arrays.asList(target, options, pollHash);
    }
  }

  /// A structured answer to a text. Each author's latest one for a target, kind and sub-key wins.
  /// This version interprets only a [Vote], and stores all other responses without showing them.
  final class Response implements Content {

    private static final int MAX_KIND = 255;
    static final int MAX_SUB_KEY_BYTES = 16;

    /// The maximum combined size of the sub-key and the payload, which must fit into one control
    /// item.
    private static final int MAX_BYTES = 255 - 2 - Hash.LENGTH;

    private final Hash target;
    private final int kind;
    private final Bytes subKey;
    private final Hash hash;
    private final Bytes payload;

    private Response(Hash target, int kind, Bytes subKey, Hash hash, Bytes payload) {
      if (kind < 0 || kind > MAX_KIND) {
        throw new MalformedException("kind", "must be 0 to " + MAX_KIND);
      }
      if (subKey.length() > MAX_SUB_KEY_BYTES || subKey.length() + payload.length() > MAX_BYTES) {
        throw new MalformedException("the sub-key or the payload of a response is too long");
      }
      this.target = target;
      this.kind = kind;
      this.subKey = subKey;
      this.hash = hash;
      this.payload = payload;
    }

    public static Response of(Hash target, int kind, Bytes subKey, Hash hash, Bytes payload) {
      return new Response(target, kind, subKey, hash, payload);
    }

    private static Optional<Content> parse(Draft fields) {
      ContentItems items = new ContentItems(fields.control());
      return items.target().flatMap(items::response).map(one -> one.isVote() ? one.toVote() : one);
    }

    boolean isVote() {
      return kind == 0 && subKey.isEmpty() && payload.length() == Short.BYTES;
    }

    private Vote toVote() {
      short mask = ByteBuffer.wrap(payload.toArray()).getShort();
      List<Integer> options =
          IntStream.range(0, Short.SIZE).filter(bit -> (mask >> bit & 1) == 1).boxed().toList();
      return new Vote(target, options, hash);
    }

    @Override
    public Draft toDraft() {
      return draft(this, new ContentItems().addTargets(targets()).addResponse(this).encode());
    }

    @Override
    public Content withTarget(Hash other) {
      return new Response(other, kind, subKey, hash, payload);
    }

    @Override
    public Type type() {
      return Type.RESPONSE;
    }

    @Override
    public List<Hash> targets() {
      return List.of(target);
    }

    public Hash target() {
      return target;
    }

    /// A number from 0 to 255 that defines the sub-key, the hash and the payload.
    public int kind() {
      return kind;
    }

    /// Up to 16 bytes that distinguish an author's responses of one kind, such as a date.
    public Bytes subKey() {
      return subKey;
    }

    /// The hash of what the author has answered.
    public Hash hash() {
      return hash;
    }

    /// The answer. Together with the sub-key, it has at most 221 bytes.
    public Bytes payload() {
      return payload;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Response that
          && target.equals(that.target)
          && kind == that.kind
          && subKey.equals(that.subKey)
          && hash.equals(that.hash)
          && payload.equals(that.payload);
    }

    @Override
    public int hashCode() {
      return Objects.hash(target, kind, subKey, hash, payload);
    }

    @Override
    public String toString() {
      return "Response" + Arrays.asList(target, kind, subKey, hash, payload);
    }
  }

  /// Replaces the text of an earlier message by the same author.
  final class Edit implements Content {

    private final Hash target;
    private final String text;
    private final Markup markup;

    private Edit(Hash target, String text, Markup markup) {
      this.target = target;
      this.text = text;
      this.markup = markup;
    }

    public static Edit of(Hash target, String text, Markup markup) {
      return new Edit(target, text, markup);
    }

    private static Optional<Content> parse(Draft fields) {
      ContentItems items = new ContentItems(fields.control());
      return items
          .target()
          .map(target -> new Edit(target, fields.text(), items.markup(fields.text())));
    }

    @Override
    public Draft toDraft() {
      return draft(this, new ContentItems().addTargets(targets()).addMarkup(text, markup).encode());
    }

    @Override
    public Content withTarget(Hash other) {
      return new Edit(other, text, markup);
    }

    @Override
    public Type type() {
      return Type.EDIT;
    }

    @Override
    public List<Hash> targets() {
      return List.of(target);
    }

    /// Returns the original text, never an earlier edit.
    public Hash target() {
      return target;
    }

    @Override
    public String text() {
      return text;
    }

    @Override
    public Markup markup() {
      return markup;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Edit that
          && target.equals(that.target)
          && text.equals(that.text)
          && markup.equals(that.markup);
    }

    @Override
    public int hashCode() {
      return Objects.hash(target, text, markup);
    }

    @Override
    public String toString() {
      return "Edit" + Arrays.asList(target, text, markup);
    }
  }

  /// Deletes texts for everybody: those of the author or, if an admin sends it, anybody's.
  ///
  /// @param isCopy whether it repeats another admin's delete, which a purge has taken off the nodes
  record Delete(List<Hash> targets, boolean isCopy) implements Content {

    public static final int MAX_TARGETS = 16;

    public Delete {
      targets = checkedTargets(targets);
    }

    public Delete(List<Hash> targets) {
      this(targets, false);
    }

    private static Optional<Content> parse(Draft fields) {
      ContentItems items = new ContentItems(fields.control());
      List<Hash> targets = items.targets();
      return targets.isEmpty()
          ? Optional.empty()
          : Optional.of(new Delete(targets, items.isForwarded()));
    }

    @Override
    public Draft toDraft() {
      ContentItems items = new ContentItems().addTargets(targets);
      if (isCopy) {
        items.addForwarded();
      }
      return draft(this, items.encode());
    }

    @Override
    public Content withTarget(Hash other) {
      return new Delete(List.of(other), isCopy);
    }

    @Override
    public Type type() {
      return Type.DELETE;
    }
  }

  /// An admin's undo of what former admins have deleted. Only the web client offers it.
  record Restore(List<Hash> targets) implements Content {

    public Restore {
      targets = checkedTargets(targets);
    }

    private static Optional<Content> parse(Draft fields) {
      List<Hash> targets = new ContentItems(fields.control()).targets();
      return targets.isEmpty() ? Optional.empty() : Optional.of(new Restore(targets));
    }

    @Override
    public Draft toDraft() {
      return draft(this, new ContentItems().addTargets(targets).encode());
    }

    @Override
    public Content withTarget(Hash other) {
      return new Restore(List.of(other));
    }

    @Override
    public Type type() {
      return Type.RESTORE;
    }
  }

  private static List<Hash> checkedTargets(List<Hash> targets) {
    if (targets.isEmpty() || targets.size() > Delete.MAX_TARGETS) {
      throw new MalformedException("targets", "must be 1 to " + Delete.MAX_TARGETS + " messages");
    }
    return List.copyOf(targets);
  }

  /// Sets the time after which new texts in a dialog disappear. A group's timer is in its ops.
  ///
  /// @param duration whole seconds; zero turns the timer off
  record Timer(Duration duration) implements Content {

    private static final long MAX_SECONDS = 0xffff_ffffL;

    public Timer {
      check(duration);
    }

    private static void check(Duration timer) {
      if (timer.isNegative() || timer.toNanosPart() != 0 || timer.toSeconds() > MAX_SECONDS) {
        throw new MalformedException("timer", "must be 0 to " + MAX_SECONDS + " whole seconds");
      }
    }

    private static Optional<Content> parse(Draft fields) {
      return new ContentItems(fields.control()).timer().map(Timer::new);
    }

    @Override
    public Draft toDraft() {
      return draft(this, new ContentItems().addTimer(duration).encode());
    }

    @Override
    public Type type() {
      return Type.TIMER;
    }
  }

  /// The author says that another group replaces this one.
  record Moved(Hash chat) implements Content {

    private static Optional<Content> parse(Draft fields) {
      return fields.control().length() == Hash.LENGTH
          ? Optional.of(new Moved(Hash.of(fields.control().toArray())))
          : Optional.empty();
    }

    @Override
    public Draft toDraft() {
      return draft(this, Bytes.of(chat.toArray()));
    }

    @Override
    public Type type() {
      return Type.MOVED;
    }

    /// Returns a text derived from the chat id, so that the text cannot name a different group.
    @Override
    public String text() {
      return "This group goes on as " + chat;
    }
  }

  /// Content of an application or of a newer version, or content that is malformed.
  record Unknown(Draft fields) implements Content {

    @Override
    public Draft toDraft() {
      return Drafts.withDirective(fields, Directive.NONE);
    }

    @Override
    public Type type() {
      return Type.UNKNOWN;
    }

    @Override
    public String text() {
      return fields.text();
    }
  }

  /// Encrypted content that this device cannot decrypt.
  record Unreadable() implements Content {

    @Override
    public Draft toDraft() {
      throw new IllegalArgumentException("unreadable content can't be sent");
    }

    @Override
    public Type type() {
      return Type.UNREADABLE;
    }
  }
}
