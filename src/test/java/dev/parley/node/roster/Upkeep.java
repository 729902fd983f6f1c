package dev.parley.node.roster;

import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.RosterWatch;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/// Runs the upkeep of listed groups beside a store that has no whole node around it.
public final class Upkeep extends VerticleBase {

  private final LocalNode node;
  private final Hash network;
  private final SigningKey key;

  public Upkeep(LocalNode node, Hash network, SigningKey key) {
    this.node = node;
    this.network = network;
    this.key = key;
  }

  @Override
  public Future<?> start() {
    ListedGroupMaintenance upkeep = new ListedGroupMaintenance(node, network, key);
    return upkeep
        .start()
        .compose(_ -> new RosterWatch(vertx, node.addresses(), upkeep::rosterChanged).refresh());
  }
}
