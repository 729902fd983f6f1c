package dev.parley.compat.demos.server;

import java.time.Duration;

/// Limits for the clients of one server. Start from [#DEFAULT], which has the values below unless
/// the heap is small.
///
/// @param messageBytes the size of one message, 1 MiB; a longer one ends the connection
/// @param sockets the number of open sockets, 10 000; further ones are closed at once
/// @param socketsPerIp the same for one IP address (IPv6: one /64), 1 000
/// @param arrivingBytes the size of all partial and queued incoming messages, beyond the first 16
///   KiB of each socket, 16 MiB, and a quarter of it for one IP address; a client that needs more
///   is disconnected
/// @param unsentBytes the bytes queued for slow clients, beyond the first 64 KiB of each, 32 MiB; a
///   client that needs more is disconnected
/// @param unsentPerSocket the same for one socket, 4 MiB; one message may exceed it
/// @param socketRate messages per second of one socket, 2 000; then it is read more slowly
/// @param ipRate messages per second of one IP address, 10 000; then its sockets are read more
///   slowly
/// @param silence the idle time after which a client gets a ping, 100 s
/// @param pongTimeout the timeout of the pong, 16 s; then the client is disconnected
/// @param arrival the timeout of a partial message, 60 s; then the client is disconnected
public record SocketLimits(
    int messageBytes,
    int sockets,
    int socketsPerIp,
    long arrivingBytes,
    long unsentBytes,
    int unsentPerSocket,
    int socketRate,
    int ipRate,
    Duration silence,
    Duration pongTimeout,
    Duration arrival) {

  /// The heap usage of an idle WebSocket client.
  public static final int SOCKET_BYTES = 10 * 1024;

  public static final SocketLimits DEFAULT = forHeap(Runtime.getRuntime().maxMemory());

  /// Lowers the buffers and the number of sockets until both servers fit beside a node.
  private static SocketLimits forHeap(long heapBytes) {
    long budget = (heapBytes - (100 << 20)) / 5;
    long arriving = Math.clamp(budget / 9, 5 << 20, 16 << 20);
    long unsent = Math.clamp(budget / 9 * 2, 4 << 20, 32 << 20);
    long sockets = Math.clamp((budget - arriving - unsent) / SOCKET_BYTES, 100, 10_000);
    return new SocketLimits(
        1 << 20,
        (int) sockets,
        1_000,
        arriving,
        unsent,
        4 << 20,
        2_000,
        10_000,
        Duration.ofSeconds(100),
        Duration.ofSeconds(16),
        Duration.ofSeconds(60));
  }

  public SocketLimits withMessageBytes(int messageBytes) {
    return new SocketLimits(
        messageBytes,
        sockets,
        socketsPerIp,
        arrivingBytes,
        unsentBytes,
        unsentPerSocket,
        socketRate,
        ipRate,
        silence,
        pongTimeout,
        arrival);
  }

  public SocketLimits withSockets(int sockets, int socketsPerIp) {
    return new SocketLimits(
        messageBytes,
        sockets,
        socketsPerIp,
        arrivingBytes,
        unsentBytes,
        unsentPerSocket,
        socketRate,
        ipRate,
        silence,
        pongTimeout,
        arrival);
  }
}
