package dev.parley.node.bus.files;

import dev.parley.node.bus.LiveFile;

/// Requests a priority download from peers. It is published when a reader waits for a missing
/// piece, or a corrupt piece was dropped.
///
/// @param index the piece's index, or [FileRequest#LIST]
public record FileWanted(LiveFile file, int index) {}
