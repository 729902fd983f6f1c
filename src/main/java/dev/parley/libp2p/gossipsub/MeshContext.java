package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.Rpc.PeerHint;
import java.util.function.Consumer;

/**
 * What all meshes of a router share.
 *
 * @param wake schedules a peer's outbox to be sent at the end of this loop turn
 * @param discovered called with peers from peer exchange
 */
record MeshContext(
    MeshOptions options,
    TimingOptions timing,
    ScoreOptions.Thresholds thresholds,
    Scores scores,
    Loop loop,
    Consumer<Peer> wake,
    Consumer<PeerHint> discovered) {}
