package dev.parley.node.http.request;

/** When a write is answered: the query parameter {@code wait}. */
public enum Wait {
  /** When its record is applied. */
  ACCEPTED,
  /** When its record is as durable as this node promises. */
  COMMITTED,
  /** When a second node has committed its record too, or none has done so in time. */
  REPLICATED
}
