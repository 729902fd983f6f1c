package dev.parley.client;

import dev.parley.base.Preview;
import dev.parley.protocol.Address;
import java.util.List;

/// A message that a `ChatClient` has sent.
@Preview
public interface Sent {

  Receipt receipt();

  boolean isEncrypted();

  /// Returns whether future members of the group may obtain the message's key.
  boolean isShared();

  /// Returns the members who cannot read the message yet, because they have no public encryption
  /// key.
  List<Address> excluded();
}
