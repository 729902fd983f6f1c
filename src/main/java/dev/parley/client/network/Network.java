package dev.parley.client.network;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.NetworkSettings;
import java.util.List;

/// A private network, as a node reports it to one user.
///
/// @param id the chat id of its roster
/// @param name not escaped
/// @param root the address of its root key, which belongs to no person
/// @param waiting the users who await approval, and are not included in `people`
/// @param role the user's role in the network
/// @param stored how many bytes the node stores for the user
public record Network(
    Hash id,
    String name,
    Address root,
    int people,
    List<Address> waiting,
    Role role,
    long stored,
    NetworkSettings settings,
    List<NetworkNode> nodes) {

  public Network {
    waiting = List.copyOf(waiting);
    nodes = List.copyOf(nodes);
  }

  public boolean isAdmin() {
    return role == Role.ADMIN;
  }

  public boolean hasNode(Address address) {
    return nodes.stream().anyMatch(node -> requireNonNull(node.address()).equals(address));
  }
}
