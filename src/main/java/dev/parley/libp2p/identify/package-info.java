/**
 * The identify and ping protocols: peers exchange keys, addresses and protocols, see each other's
 * public address, and check whether the other is alive.
 */
package dev.parley.libp2p.identify;
