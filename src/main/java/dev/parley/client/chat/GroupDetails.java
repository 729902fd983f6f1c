package dev.parley.client.chat;

import dev.parley.base.Preview;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The state of a group or channel, computed from its verified ops.
@Preview
public interface GroupDetails {

  ChatKind kind();

  /// Returns the current title, not escaped, even if a blocked user has set it.
  String title();

  Map<Address, Role> members();

  /// Returns the HLC timestamp at which the user's current membership began, 0 for a non-member.
  long joined();

  /// Returns the time after which new messages disappear; zero for never.
  Duration timer();

  /// Returns whether new members see earlier messages.
  boolean hasHistory();

  /// Returns the description, not escaped; empty if there is none.
  String description();

  /// Returns the ids of the pinned messages, the newest pin first; see [ChatClient#pinned].
  List<Hash> pins();
}
