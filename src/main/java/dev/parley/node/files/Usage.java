package dev.parley.node.files;

/// The disk usage of attachments.
///
/// @param files the number of files that are not quarantined
/// @param bytes the size of their pieces
/// @param heldBytes the size of the pieces quarantined after a purge
public record Usage(long files, long bytes, long heldBytes) {

  public static final Usage NONE = new Usage(0, 0, 0);

  public Usage plus(Usage other) {
    return new Usage(files + other.files, bytes + other.bytes, heldBytes + other.heldBytes);
  }

  Usage minus(Usage other) {
    return new Usage(files - other.files, bytes - other.bytes, heldBytes - other.heldBytes);
  }
}
