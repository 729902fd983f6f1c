package dev.parley.client.content;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A question with options. It is sent as a [Content.Text], whose lines are the question and the
/// numbered options.
@Stable
public final class Poll {

  public static final int MAX_OPTIONS = 12;

  private static final int MAX_LINE_BYTES = 600;

  private static final byte[] DOMAIN = "parley/poll/1\0".getBytes(StandardCharsets.US_ASCII);

  private static final List<String> EVENT_ANSWERS = List.of("Yes", "Maybe", "No");

  private final String question;
  private final List<String> options;
  private final boolean several;
  private final @Nullable Event event;

  Poll(String question, List<String> options, boolean several, @Nullable Event event) {
    this.options = List.copyOf(options);
    if (!fits(question, options)) {
      throw new MalformedException(
          String.format(
              Locale.ROOT,
              "a poll needs a question and 2 to %d options, each one line of at most %d bytes",
              MAX_OPTIONS,
              MAX_LINE_BYTES));
    }
    if (event != null && !mayBeEvent(options, several)) {
      throw new MalformedException("an event has three options, of which a vote chooses one");
    }
    this.question = question;
    this.several = several;
    this.event = event;
  }

  /// The time of an event.
  public static final class Event {

    private static final long MAX_MINUTES = 525_600;

    private final Instant start;
    private final Duration length;

    Event(Instant start, Duration length) {
      if (start.isBefore(Instant.EPOCH)
          || start.isAfter(Instant.ofEpochMilli(Hlc.MAX_PHYSICAL_MS))) {
        throw new MalformedException("start", "must be in the years 1970 to 6428");
      }
      if (!length.equals(Duration.ofMinutes(length.toMinutes())) || !fits(0, length.toMinutes())) {
        throw new MalformedException("length", "must be whole minutes, and at most a year");
      }
      this.start = Instant.ofEpochMilli(start.toEpochMilli());
      this.length = length;
    }

    static boolean fits(long startMs, long minutes) {
      return startMs >= 0
          && startMs <= Hlc.MAX_PHYSICAL_MS
          && minutes >= 0
          && minutes <= MAX_MINUTES;
    }

    public Instant start() {
      return start;
    }

    /// Returns the duration in whole minutes, up to a year; zero if the event has no end.
    public Duration length() {
      return length;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Event that && start.equals(that.start) && length.equals(that.length);
    }

    @Override
    public int hashCode() {
      return Objects.hash(start, length);
    }

    @Override
    public String toString() {
      return "Event" + Arrays.asList(start, length);
    }
  }

  /// Creates a poll in which a vote chooses one option. Throws [MalformedException] if it is
  /// invalid.
  public static Poll of(String question, List<String> options) {
    return new Poll(question, options, false, null);
  }

  /// Creates an event, to which people answer yes, maybe or no.
  public static Poll ofEvent(String title, Instant start, Duration length) {
    return new Poll(title, EVENT_ANSWERS, false, new Event(start, length));
  }

  public Poll withSeveral(boolean mayChooseSeveral) {
    return new Poll(question, options, mayChooseSeveral, event);
  }

  /// Returns the options to show. Those of an event are yes, maybe and no, whatever its author
  /// wrote.
  public List<String> answers() {
    return event == null ? options : EVENT_ANSWERS;
  }

  /// Returns whether a vote may choose exactly these option indexes.
  public boolean allows(Collection<Integer> chosen) {
    return chosen.stream().allMatch(option -> option >= 0 && option < options.size())
        && (several || chosen.size() <= 1);
  }

  /// Returns the hash of the whole poll. A [Content.Vote] is valid only if it carries this hash.
  public Hash hash() {
    byte[] words = text().getBytes(StandardCharsets.UTF_8);
    ByteBuffer input =
        ByteBuffer.allocate(DOMAIN.length + 1 + Long.BYTES + Integer.BYTES + words.length)
            .put(DOMAIN);
    if (event == null) {
      input.put((byte) (several ? 1 : 0));
    } else {
      input
          .put((byte) 2)
          .putLong(event.start().toEpochMilli())
          .putInt((int) event.length().toMinutes());
    }
    input.put(words);
    return Hash.of(Blake3.hash(input.array(), 0, input.position()));
  }

  /// Returns the poll as plain text, the fallback for clients without polls.
  public String text() {
    StringBuilder text = new StringBuilder(question);
    for (int i = 0; i < options.size(); i++) {
      text.append('\n').append(numberOf(i)).append(options.get(i));
    }
    return text.toString();
  }

  /// Parses a poll from the lines of a text; empty if they are not a valid poll.
  ///
  /// @param event the event's time, which is dropped if the poll cannot be an event
  static Optional<Poll> parse(String text, boolean several, @Nullable Event event) {
    String[] lines = text.split("\n", MAX_OPTIONS + 2);
    List<String> options = new ArrayList<>();
    for (int i = 1; i < lines.length; i++) {
      String number = numberOf(i - 1);
      options.add(lines[i].startsWith(number) ? lines[i].substring(number.length()) : "");
    }
    return fits(lines[0], options)
        ? Optional.of(
            new Poll(lines[0], options, several, mayBeEvent(options, several) ? event : null))
        : Optional.empty();
  }

  private static String numberOf(int option) {
    return (option + 1) + ". ";
  }

  private static boolean mayBeEvent(List<String> options, boolean several) {
    return options.size() == EVENT_ANSWERS.size() && !several;
  }

  private static boolean fits(String question, List<String> options) {
    return options.size() >= 2
        && options.size() <= MAX_OPTIONS
        && isLine(question)
        && options.stream().allMatch(Poll::isLine);
  }

  private static boolean isLine(String words) {
    return !words.isEmpty()
        && words.indexOf('\n') < 0
        && words.getBytes(StandardCharsets.UTF_8).length <= MAX_LINE_BYTES;
  }

  /// Returns the question: like each option, one line of 1 to 600 bytes.
  public String question() {
    return question;
  }

  /// Returns the 2 to 12 options as the author wrote them; show the [#answers].
  public List<String> options() {
    return options;
  }

  /// Returns whether a vote may choose more than one option.
  public boolean several() {
    return several;
  }

  /// Returns the time of the event, if this poll is one.
  public @Nullable Event event() {
    return event;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Poll that
        && question.equals(that.question)
        && options.equals(that.options)
        && several == that.several
        && Objects.equals(event, that.event);
  }

  @Override
  public int hashCode() {
    return Objects.hash(question, options, several, event);
  }

  @Override
  public String toString() {
    return "Poll" + Arrays.asList(question, options, several, event);
  }
}
