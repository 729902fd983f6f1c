/**
 * AutoNAT 1.0: a host asks its peers to dial it back, and so learns whether others can reach it. It
 * does the same for them.
 */
package dev.parley.libp2p.autonat;
