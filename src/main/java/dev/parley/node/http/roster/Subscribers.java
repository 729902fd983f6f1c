package dev.parley.node.http.roster;

import dev.parley.protocol.Address;
import java.util.Set;

/// The users who have push subscriptions, which end with their membership. Thread-safe.
public interface Subscribers {

  Set<Address> users();

  /// Removes all subscriptions of a user.
  void removeAll(Address user);
}
