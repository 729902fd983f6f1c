package dev.parley.client.conversation;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.List;

/** The votes in one poll. */
@Stable
public interface Votes {

  /** For each option, who has chosen it; the oldest vote comes first. */
  List<List<Address>> byOption();

  /** Returns the indexes of the options that the reader has chosen. */
  List<Integer> own();
}
