package dev.parley.cli.chat.screen;

import dev.parley.client.chat.Chat;
import dev.parley.client.chat.Staged;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.jline.utils.AttributedString;

/** A model with some people, and what a screen of a size shows of it. */
final class Drawn {

  final ScreenModel model = new ScreenModel(Staged.offlineClient(), Runnable::run, true, () -> {});

  final Staged stage = new Staged(model.core);

  void writesLines(Chat chat, int count) {
    IntStream.rangeClosed(1, count).forEach(number -> stage.writes(chat, "line " + number));
  }

  ScreenView view(int width, int height) {
    return new ScreenView(model, width, height, ZoneOffset.UTC);
  }

  List<String> lines(int width, int height) {
    return view(width, height).draw().lines().stream().map(AttributedString::toString).toList();
  }

  String screen(int width, int height) {
    return String.join("\n", lines(width, height));
  }
}
