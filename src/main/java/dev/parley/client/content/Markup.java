package dev.parley.client.content;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How to show a text.
 *
 * @param markdown whether the text is Markdown
 * @param mentions ordered by their place in the text
 */
@Stable
@NullMarked
public record Markup(boolean markdown, List<Mention> mentions) {

  /** Further mentions in a message stay plain text. */
  public static final int MAX_MENTIONS = 64;

  /** Plain text. */
  public static final Markup NONE = new Markup(false, List.of());

  public Markup {
    mentions =
        mentions.isEmpty()
            ? List.of()
            : mentions.stream().sorted(Comparator.comparingInt(Mention::start)).toList();
  }

  /** Whether a mention names this user, or everybody. */
  public boolean mentions(Address user) {
    return mentions.stream().anyMatch(mention -> mention.isAll() || mention.user().equals(user));
  }
}
