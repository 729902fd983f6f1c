package dev.parley.client.groups;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;
import java.util.List;

/// A device's local store of ops, which prevents a node from rolling back a removal or another
/// change.
public interface OpStore {

  /// Returns a group's stored ops plus the node's newer ones. Fails if the node withholds some.
  Future<History> read(Hash chat);

  /// Returns a group's stored ops, without a request.
  Future<List<MemberOp>> known(Hash chat);

  /// Stores verified ops of one group, provided that its create op is known.
  Future<Void> keep(List<MemberOp> ops);

  /// Called after the user has added a member, or has joined. Never fails.
  Future<Void> added(Hash chat, Address user);

  /// Returns the HLC timestamp of a user's newest text on this device; 0 if there is none.
  Future<Long> newestText(Hash chat, Address user);
}
