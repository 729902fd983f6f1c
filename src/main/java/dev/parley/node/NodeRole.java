package dev.parley.node;

import java.util.Locale;
import java.util.Set;

/** A part of a node that a process runs. */
public enum NodeRole {
  /** Stores the records. */
  STORE,
  /** Serves clients over HTTP. */
  HTTP,
  /** Exchanges records with peers. */
  P2P,
  /** Serves clients of the Demos signaling protocol. */
  DEMOS_SIGNALING,
  /** Serves clients of the Demos L2PS messaging protocol. */
  DEMOS_L2PS;

  public static final Set<NodeRole> DEFAULT = Set.of(STORE, HTTP, P2P);

  /** The servers for Demos clients, which share the mail. */
  static final Set<NodeRole> DEMOS = Set.of(DEMOS_SIGNALING, DEMOS_L2PS);

  /**
   * Whether a process with these roles works without a cluster: the servers for Demos clients need
   * no store.
   */
  static boolean standAlone(Set<NodeRole> roles) {
    return roles.contains(STORE) || DEMOS.containsAll(roles);
  }

  /** Its name in the settings. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
