package dev.parley.compat.demos.client;

/// The result of sending a message.
public enum SendResult {
  /// The server has accepted the message for delivery.
  FORWARDED,
  /// The recipient is offline, so the server has queued the message.
  QUEUED
}
