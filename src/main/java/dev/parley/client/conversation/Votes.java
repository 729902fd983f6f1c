package dev.parley.client.conversation;

import dev.parley.base.Preview;
import dev.parley.protocol.Address;
import java.util.List;

/// The votes in one poll.
@Preview
public interface Votes {

  /// For each option, who has chosen it; the oldest vote comes first.
  List<List<Address>> byOption();

  /// Returns the indexes of the options that the reader has chosen.
  List<Integer> own();
}
