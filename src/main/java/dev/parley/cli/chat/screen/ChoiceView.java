package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Names;
import dev.parley.client.network.Colleague;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;

/** Draws the results of a search or jump. */
final class ChoiceView {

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
      // The address comes first, since anybody can take any name.
      Colleague person = line.colleague();
      return Names.shortened(person.address().toString()) + "  " + Cells.visible(person.name());
    }
    String chat = model.names.of(line.chat());
    if (line.message() == null) {
      return chat;
    }
    ChatMessage message = line.message();
    return TimeText.DATE.format(message.time().atZone(zone))
        + "  "
        + chat
        + "  "
        + model.names.of(message.author())
        + ": "
        + Cells.visible(ContentText.summary(message.content(), model.names::of));
  }
}
