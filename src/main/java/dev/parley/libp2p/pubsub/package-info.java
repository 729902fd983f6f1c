/// The publish-subscribe API, which the package `gossipsub` implements.
@NullMarked
package dev.parley.libp2p.pubsub;

import org.jspecify.annotations.NullMarked;
