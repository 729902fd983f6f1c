package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.Rpc.PeerHint;
import java.util.function.Consumer;

/// The dependencies that all meshes of a router share.
///
/// @param wake schedules a flush of a peer's outbox at the end of this event loop turn
/// @param discovered called with peers from peer exchange
record MeshContext(
    MeshOptions options,
    Scores scores,
    Loop loop,
    Consumer<Peer> wake,
    Consumer<PeerHint> discovered) {}
