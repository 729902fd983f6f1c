package dev.parley.client.content;

import dev.parley.client.content.IdentityBlob.Item;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The valid items of a text that only the web client interprets; see {@link TextFormat}.
 *
 * @param card the item that makes the text an event or a call
 * @param link the link to an occurrence of an event
 */
record FormatItems(@Nullable Item card, @Nullable Item link) {

  static final FormatItems NONE = new FormatItems(null, null);

  FormatItems withoutCard() {
    return new FormatItems(null, link);
  }

  void addTo(ContentItems items) {
    Optional.ofNullable(card).ifPresent(items::add);
    Optional.ofNullable(link).ifPresent(items::add);
  }
}
