package dev.parley.client.chat;

import dev.parley.base.Preview;
import dev.parley.client.content.Mention;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The message that a reply answers. A reply carries only its id: the author and the text are from
/// the message itself, which this device has verified in the same chat.
@Preview
public interface Quote {

  Hash id();

  /// Returns the author, unless the quoted message is missing, undecryptable, hidden, deleted or
  /// expired.
  @Nullable Address author();

  /// Returns the first 140 characters, without Markdown and not escaped; empty unless [#isKnown].
  /// Mentions are replaced by an address prefix, so that a sender cannot spoof a name.
  String text();

  /// Returns the ranges of [#text] to replace with the names of the mentioned users.
  List<Mention> mentions();

  /// Returns the expiry time, if the quoted message is a disappearing one.
  @Nullable Instant disappearsAt();

  default boolean isKnown() {
    return author() != null;
  }
}
