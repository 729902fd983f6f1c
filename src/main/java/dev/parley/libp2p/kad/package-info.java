/**
 * Kademlia: finds peers in a large network by asking peers for others that are closer to a key. A
 * reported peer is trusted only after it has answered itself.
 */
package dev.parley.libp2p.kad;
