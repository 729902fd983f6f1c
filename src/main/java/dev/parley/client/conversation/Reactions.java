package dev.parley.client.conversation;

import dev.parley.base.Preview;
import dev.parley.protocol.Address;
import java.util.List;

/// The reactions to one text.
@Preview
public interface Reactions {

  /// How many different emoji are shown.
  int MAX_EMOJI = 20;

  /// How many people react with an emoji.
  interface Count {

    String emoji();

    int count();

    /// Returns whether the user has reacted with this emoji.
    boolean own();
  }

  interface Reactor {

    Address user();

    String emoji();
  }

  /// Returns the most used emoji first; of two with one count, the one that was used first.
  List<Count> counts();

  /// Returns each user's reaction, oldest first.
  List<Reactor> reactors();
}
