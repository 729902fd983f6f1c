package dev.parley.libp2p.kad;

/// A node's DHT role. Servers serve queries and appear in routing tables; clients only send
/// queries.
public enum KademliaMode {
  CLIENT,
  SERVER
}
