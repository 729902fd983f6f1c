package dev.parley.client.network;

import dev.parley.protocol.Address;

/// The user who made a link.
///
/// @param name from the user's verified identity; empty if there is none
public record Inviter(Address address, String name) {

  /// The name with the address, since anybody can choose any name.
  @Override
  public String toString() {
    return name.isEmpty() ? address.toString() : name + " (" + address + ")";
  }
}
