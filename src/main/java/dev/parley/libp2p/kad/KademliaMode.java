package dev.parley.libp2p.kad;

/** Servers answer queries and are in others' routing tables; clients only ask. */
public enum KademliaMode {
  CLIENT,
  SERVER
}
