package dev.parley.node.files;

/**
 * What some files take on the disk.
 *
 * @param files how many of them are not held
 * @param bytes the size of the pieces of those
 * @param heldBytes the size of the pieces of the held ones
 */
public record Usage(long files, long bytes, long heldBytes) {

  public static final Usage NONE = new Usage(0, 0, 0);

  public Usage plus(Usage other) {
    return new Usage(files + other.files, bytes + other.bytes, heldBytes + other.heldBytes);
  }

  Usage minus(Usage other) {
    return new Usage(files - other.files, bytes - other.bytes, heldBytes - other.heldBytes);
  }
}
