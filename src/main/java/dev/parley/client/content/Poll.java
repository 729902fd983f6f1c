package dev.parley.client.content;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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

  private final String question;
  private final List<String> options;
  private final boolean several;

  Poll(String question, List<String> options, boolean several) {
    this.options = List.copyOf(options);
    if (!fits(question, options)) {
      throw new MalformedException(
          String.format(
              Locale.ROOT,
              "a poll needs a question and 2 to %d options, each one line of at most %d bytes",
              MAX_OPTIONS,
              MAX_LINE_BYTES));
    }
    this.question = question;
    this.several = several;
  }

  /// Creates a poll in which a vote chooses one option. Throws [MalformedException] if it is
  /// invalid.
  public static Poll of(String question, List<String> options) {
    return new Poll(question, options, false);
  }

  public Poll withSeveral(boolean mayChooseSeveral) {
    return new Poll(question, options, mayChooseSeveral);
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
        ByteBuffer.allocate(DOMAIN.length + 1 + words.length)
            .put(DOMAIN)
            .put((byte) (several ? 1 : 0))
            .put(words);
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
  static Optional<Poll> parse(String text, boolean several) {
    String[] lines = text.split("\n", MAX_OPTIONS + 2);
    List<String> options = new ArrayList<>();
    for (int i = 1; i < lines.length; i++) {
      String number = numberOf(i - 1);
      options.add(lines[i].startsWith(number) ? lines[i].substring(number.length()) : "");
    }
    return fits(lines[0], options)
        ? Optional.of(new Poll(lines[0], options, several))
        : Optional.empty();
  }

  private static String numberOf(int option) {
    return (option + 1) + ". ";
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

  /// Returns the 2 to 12 options.
  public List<String> options() {
    return options;
  }

  /// Returns whether a vote may choose more than one option.
  public boolean several() {
    return several;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Poll that
        && question.equals(that.question)
        && options.equals(that.options)
        && several == that.several;
  }

  @Override
  public int hashCode() {
    return Objects.hash(question, options, several);
  }

  @Override
  public String toString() {
    return "Poll" + Arrays.asList(question, options, several);
  }
}
