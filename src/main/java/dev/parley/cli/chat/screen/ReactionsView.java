package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.text.ContentText;
import dev.parley.client.conversation.Reactions;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Draws the reactions to a message. The user's own one is in brackets. */
final class ReactionsView {

  private ReactionsView() {}

  /** The lines at a width; none if there are no reactions. */
  static List<AttributedString> lines(Reactions reactions, int width) {
    List<AttributedStringBuilder> lines = new ArrayList<>();
    int used = width;
    for (Reactions.Count count : reactions.counts()) {
      String label = Cells.fit(Cells.visible(ContentText.of(count)), width).stripTrailing();
      if (used + 2 + Cells.width(label) > width) {
        lines.add(new AttributedStringBuilder());
        used = 0;
      } else {
        lines.get(lines.size() - 1).append("  ");
        used += 2;
      }
      AttributedStyle style = count.own() ? AttributedStyle.BOLD : AttributedStyle.DEFAULT;
      lines.get(lines.size() - 1).append(label, style);
      used += Cells.width(label);
    }
    return lines.stream().map(AttributedStringBuilder::toAttributedString).toList();
  }
}
