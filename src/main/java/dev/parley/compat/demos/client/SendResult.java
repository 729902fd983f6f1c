package dev.parley.compat.demos.client;

/** The result of sending a message. */
public enum SendResult {
  /** The server has accepted it for delivery. */
  FORWARDED,
  /** The recipient is offline; the server has queued it. */
  QUEUED
}
