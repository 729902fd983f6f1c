package dev.parley.node.bus.files;

import dev.parley.node.bus.LiveFile;

/**
 * Published when a reader waits for something that the node is missing, and when the node has
 * dropped something that was damaged.
 *
 * @param index of the piece, or {@link FileRequest#LIST}
 */
public record FileWanted(LiveFile file, int index) {}
