package dev.parley.node.bus.files;

/// Statistics of the bytes of files. The counters begin at the start of the node.
///
/// @param files how many live files have a list on the disk
/// @param bytes the size of their pieces on the disk
/// @param heldBytes the size of the pieces of files that are not live, but may become so again
/// @param writtenBytes counts the bytes of new pieces
/// @param readBytes counts the bytes of the pieces that clients and peers have read
/// @param damaged counts the pieces and lists that were dropped because they were damaged
/// @param freed counts the files that were deleted
/// @param diskLow whether new pieces are rejected for lack of free space
public record FileStats(
    long files,
    long bytes,
    long heldBytes,
    long writtenBytes,
    long readBytes,
    long damaged,
    long freed,
    boolean diskLow) {

  public static final FileStats NONE = new FileStats(0, 0, 0, 0, 0, 0, 0, false);
}
