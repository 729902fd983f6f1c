package dev.parley.client;

import dev.parley.base.Stable;

/** When a send succeeds: when the node has stored the message, or when it is safe on its disk. */
@Stable
public enum WriteConcern {
  ACCEPTED,
  COMMITTED
}
