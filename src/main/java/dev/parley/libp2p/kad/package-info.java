/**
 * Peer discovery with the Kademlia distributed hash table (DHT). A reported peer is trusted only
 * after it has responded itself.
 */
package dev.parley.libp2p.kad;
