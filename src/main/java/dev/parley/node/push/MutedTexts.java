package dev.parley.node.push;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.Notification;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Pairs the texts of muted groups with their mention hints, in either order of arrival. A hint
/// alone causes nothing, so it inherits all checks of its text. Not thread-safe.
final class MutedTexts {

  /// How many texts, and how many hints, are remembered. A pair usually arrives within seconds.
  private static final int MAX = 20_000;

  private record Text(Hash chat, Address author, @Nullable Hash id) {}

  private record Hint(Address user, Text text) {}

  private final Map<Text, Notification> texts = new BoundedMap<>(MAX);
  private final Map<Hint, Boolean> hints = new BoundedMap<>(MAX);

  /// Remembers a text, and returns the user's mention if its hint has arrived.
  @Nullable Notification addText(Address user, Notification notification) {
    Text text = new Text(notification.chat(), notification.author(), notification.id());
    texts.put(text, notification);
    return hints.containsKey(new Hint(user, text)) ? notification.asMention() : null;
  }

  /// Remembers a hint, and returns the user's mention if the hint is new and its text has arrived.
  @Nullable Notification addHint(Address user, Hash chat, Address author, Hash target) {
    Text text = new Text(chat, author, target);
    boolean isNew = hints.put(new Hint(user, text), true) == null;
    Notification notification = texts.get(text);
    return isNew && notification != null ? notification.asMention() : null;
  }
}
