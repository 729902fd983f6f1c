package dev.parley.client;

/** When a send succeeds: when the node has stored the message, or when it is safe on its disk. */
public enum WriteConcern {
  ACCEPTED,
  COMMITTED
}
