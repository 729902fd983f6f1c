package dev.parley.compat.demos.client;

/// The state of a client's connection.
public enum ConnectionState {
  /// The client is registered, and sends its requests.
  REGISTERED,
  /// The connection is lost; requests are queued while the client reconnects.
  LOST,
  /// The application has closed the client.
  CLOSED
}
