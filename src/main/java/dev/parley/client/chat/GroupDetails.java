package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A group or channel, as its signed ops prove it. */
@Stable
@NullMarked
public interface GroupDetails {

  ChatKind kind();

  /** The current title, not escaped, even if a blocked user has set it. */
  String title();

  Map<Address, Role> members();

  /** The hlc at which the user's current membership began, 0 for a non-member. */
  long joined();

  /** The time after which new messages disappear; zero for never. */
  Duration timer();

  /** Whether new members see earlier messages. */
  boolean hasHistory();

  /** The description, not escaped; empty if there is none. */
  String description();

  /** The ids of the pinned messages, the newest pin first; see {@link ChatClient#pinned}. */
  List<Hash> pins();
}
