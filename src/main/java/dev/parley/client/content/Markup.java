package dev.parley.client.content;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The formatting and the mentions of a text.
@Stable
public final class Markup {

  /// The maximum number of mentions in a message. Further ones stay plain text.
  public static final int MAX_MENTIONS = 64;

  /// Plain text.
  public static final Markup NONE = new Markup(false, List.of(), null);

  private final boolean markdown;
  private final List<Mention> mentions;
  private final @Nullable Keyboard keyboard;

  private Markup(boolean markdown, List<Mention> mentions, @Nullable Keyboard keyboard) {
    this.mentions =
        mentions.isEmpty()
            ? List.of()
            : mentions.stream().sorted(Comparator.comparingInt(Mention::start)).toList();
    this.markdown = markdown;
    this.keyboard = keyboard;
  }

  public static Markup of(boolean markdown, List<Mention> mentions) {
    return new Markup(markdown, mentions, null);
  }

  @Nullable Keyboard keyboard() {
    return keyboard;
  }

  Markup withKeyboard(@Nullable Keyboard other) {
    return new Markup(markdown, mentions, other);
  }

  /// Returns whether a mention names this user, or everybody.
  public boolean mentions(Address user) {
    return mentions.stream().anyMatch(mention -> mention.isAll() || mention.user().equals(user));
  }

  public boolean markdown() {
    return markdown;
  }

  /// Returns the mentions, ordered by their position in the text.
  public List<Mention> mentions() {
    return mentions;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Markup that
        && markdown == that.markdown
        && mentions.equals(that.mentions)
        && Objects.equals(keyboard, that.keyboard);
  }

  @Override
  public int hashCode() {
    return Objects.hash(markdown, mentions, keyboard);
  }

  @Override
  public String toString() {
    return "Markup" + Arrays.asList(markdown, mentions, keyboard);
  }
}
