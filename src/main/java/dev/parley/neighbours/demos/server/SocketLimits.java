package dev.parley.neighbours.demos.server;

import java.time.Duration;

/**
 * Limits for the clients of one server. Start from {@link #DEFAULT}.
 *
 * @param messageBytes the size of one message, 1 MiB; a longer one ends the connection
 * @param sockets the number of open sockets, 10 000; further ones are closed at once
 * @param socketsPerIp the same for one IP address (IPv6: one /64), 1 000
 * @param arrivingBytes the size of all partial and queued incoming messages, beyond the first 16
 *     KiB of each socket, 16 MiB, and a quarter of it for one IP address; a client that needs more
 *     is disconnected
 * @param unsentBytes the bytes queued for slow clients, beyond the first 64 KiB of each, 32 MiB; a
 *     client that needs more is disconnected
 * @param unsentPerSocket the same for one socket, 4 MiB; one message may exceed it
 * @param waiting the queued incoming messages of one socket, 256; then reading pauses
 * @param socketRate messages per second of one socket, 2 000; then it is read more slowly
 * @param ipRate messages per second of one IP address, 10 000; then its sockets are read more
 *     slowly
 * @param silence the idle time after which a client gets a ping, 100 s
 * @param pongTimeout the timeout of the pong, 16 s; then the client is disconnected
 * @param arrival the timeout of a partial message, 60 s; then the client is disconnected
 */
public record SocketLimits(
    int messageBytes,
    int sockets,
    int socketsPerIp,
    long arrivingBytes,
    long unsentBytes,
    int unsentPerSocket,
    int waiting,
    int socketRate,
    int ipRate,
    Duration silence,
    Duration pongTimeout,
    Duration arrival) {

  public static final SocketLimits DEFAULT =
      new SocketLimits(
          1 << 20,
          10_000,
          1_000,
          16 << 20,
          32 << 20,
          4 << 20,
          256,
          2_000,
          10_000,
          Duration.ofSeconds(100),
          Duration.ofSeconds(16),
          Duration.ofSeconds(60));

  public SocketLimits withMessageBytes(int messageBytes) {
    return new SocketLimits(
        messageBytes,
        sockets,
        socketsPerIp,
        arrivingBytes,
        unsentBytes,
        unsentPerSocket,
        waiting,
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
        waiting,
        socketRate,
        ipRate,
        silence,
        pongTimeout,
        arrival);
  }
}
