package dev.parley.libp2p;

import java.util.Map;

/// Current numbers and counters of a host.
///
/// @param inbound connections that others dialled
/// @param outbound connections that this host dialled
/// @param peers connected peers
/// @param streams open streams
/// @param upgrading accepted links in their handshake
/// @param dialling peers being dialled or waiting for it
/// @param dialled dials that succeeded since the start
/// @param dialsFailed dials that failed since the start
/// @param trimmed connections closed because there were too many
/// @param refused refusals since the start, by reason
/// @param bytesIn bytes received since the start
/// @param bytesOut bytes sent since the start
public record HostStats(
    int inbound,
    int outbound,
    int peers,
    int streams,
    int upgrading,
    int dialling,
    long dialled,
    long dialsFailed,
    long trimmed,
    Map<Refusal, Long> refused,
    long bytesIn,
    long bytesOut) {

  public enum Refusal {
    /// The rules deny the IP address or the peer.
    RULES,
    BANNED,
    /// An IP address has too many connections.
    PER_ADDRESS,
    /// An IP address connects too often.
    TOO_OFTEN,
    /// The host has too many connections.
    CONNECTIONS,
    /// Too many handshakes are in progress.
    PENDING,
    /// The handshake failed or took too long.
    HANDSHAKE,
    /// The dialer expected another peer id, and disconnected.
    UNEXPECTED,
    /// A peer has too many open streams.
    STREAMS,
    /// The proposed protocol has no handler, or none was proposed in time.
    PROTOCOL
  }
}
