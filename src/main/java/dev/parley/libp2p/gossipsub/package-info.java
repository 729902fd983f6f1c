/// GossipSub 1.2 and earlier versions: messages reach the subscribers of a topic over a sparse mesh
/// of peers; missing ones are announced and requested. Peers are scored by their behaviour, and
/// everything that a peer can fill has a limit.
@NullMarked
package dev.parley.libp2p.gossipsub;

import org.jspecify.annotations.NullMarked;
