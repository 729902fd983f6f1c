package dev.parley.compat.demos.client;

/** The state of a client's connection. */
public enum ConnectionState {
  /** Registered; requests are sent. */
  REGISTERED,
  /** Lost; the client reconnects, and requests wait. */
  LOST,
  /** Closed by the user. */
  CLOSED
}
