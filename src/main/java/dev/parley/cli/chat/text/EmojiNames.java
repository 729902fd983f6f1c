package dev.parley.cli.chat.text;

import dev.parley.base.Emoji;
import dev.parley.base.MalformedException;
import java.util.List;
import java.util.Map;

/// Names for common reactions, since many terminals have no emoji picker.
public final class EmojiNames {

  private static final Map<String, String> BY_NAME =
      Map.ofEntries(
          Map.entry(":+1:", "👍"),
          Map.entry(":-1:", "👎"),
          Map.entry(":heart:", "❤️"),
          Map.entry(":joy:", "😂"),
          Map.entry(":open_mouth:", "😮"),
          Map.entry(":cry:", "😢"),
          Map.entry(":pray:", "🙏"),
          Map.entry(":smile:", "😄"),
          Map.entry(":thinking:", "🤔"),
          Map.entry(":tada:", "🎉"),
          Map.entry(":fire:", "🔥"),
          Map.entry(":eyes:", "👀"),
          Map.entry(":clap:", "👏"),
          Map.entry(":rocket:", "🚀"),
          Map.entry(":check:", "✅"),
          Map.entry(":x:", "❌"));

  private static final List<String> NAMES = BY_NAME.keySet().stream().sorted().toList();

  private EmojiNames() {}

  /// Reads an emoji or its name. Throws [MalformedException].
  public static String parse(String typed) {
    String emoji = BY_NAME.getOrDefault(typed, typed);
    if (!Emoji.isOne(emoji)) {
      throw new MalformedException("write one emoji, or one of " + String.join(" ", NAMES));
    }
    return emoji;
  }
}
