/** The publish-subscribe API, which the package {@code gossipsub} implements. */
package dev.parley.libp2p.pubsub;
