package dev.parley.node.bus.files;

import dev.parley.protocol.Bytes;
import java.util.BitSet;

/// Describes which pieces of a file a node stores.
///
/// @param pieces the file's total number of pieces
/// @param stored a bitmap of the stored pieces, in the format of [BitSet#toByteArray]
public record FileState(int pieces, boolean hasList, Bytes stored) {

  public static FileState nothing(int pieces) {
    return new FileState(pieces, false, Bytes.EMPTY);
  }

  /// The indexes of the pieces that the node is missing. The caller may change the set.
  public BitSet missing() {
    BitSet missing = BitSet.valueOf(stored.view());
    missing.flip(0, pieces);
    return missing;
  }

  public boolean complete() {
    return missing().isEmpty();
  }
}
