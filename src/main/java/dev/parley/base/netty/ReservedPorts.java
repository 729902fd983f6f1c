package dev.parley.base.netty;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;

/**
 * The ports that Parley's servers use in one Vert.x. Vert.x lets several servers listen on the same
 * port and distributes the connections among them, so a conflict would otherwise go unnoticed.
 */
public final class ReservedPorts {

  private ReservedPorts() {}

  /** Returns the owner of each reserved port. */
  public static LocalMap<Integer, String> of(Vertx vertx) {
    return vertx.sharedData().getLocalMap("parley.ports");
  }
}
