package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Entry;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;

/** Draws the results of a search or jump. */
final class ChoiceView {

  private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private final ScreenModel model;
  private final int width;
  private final ZoneId zone;

  ChoiceView(ScreenModel model, int width, ZoneId zone) {
    this.model = model;
    this.width = width;
    this.zone = zone;
  }

  List<AttributedString> draw(int height) {
    List<Choice.Line> found = model.choice.lines();
    if (found.isEmpty()) {
      String words = Cells.visible(model.question.text());
      String text = words.isBlank() ? "" : "Nothing found for \"" + words + "\".";
      return List.of(new AttributedString(Cells.fit(text, width)));
    }
    int chosen = model.choice.chosen();
    int from = Math.max(0, Math.min(chosen - height / 2, found.size() - height));
    List<AttributedString> lines = new ArrayList<>();
    for (int i = from; i < Math.min(found.size(), from + height); i++) {
      lines.add(
          new AttributedString(
              Cells.fit(' ' + text(found.get(i)), width),
              i == chosen ? AttributedStyle.INVERSE : AttributedStyle.DEFAULT));
    }
    return lines;
  }

  private String text(Choice.Line line) {
    if (line.chat() == null) {
      return Colleagues.label(line.colleague());
    }
    String chat = model.names.of(line.chat());
    if (line.message() == null) {
      return chat;
    }
    Entry message = line.message();
    return DATE.format(message.time().atZone(zone))
        + "  "
        + chat
        + "  "
        + model.names.of(message.author())
        + ": "
        + Cells.visible(ContentText.summary(message.content(), model.names::of));
  }
}
