package dev.parley.node.bus.files;

import dev.parley.protocol.Bytes;
import java.util.BitSet;

/**
 * What a node has of a file.
 *
 * @param pieces how many pieces the whole file has
 * @param stored a bit for each piece that the node has, as {@link BitSet#toByteArray} writes them
 */
public record FileState(int pieces, boolean hasList, Bytes stored) {

  public static FileState nothing(int pieces) {
    return new FileState(pieces, false, Bytes.EMPTY);
  }

  /** The indexes of the pieces that the node is missing. The caller may change the set. */
  public BitSet missing() {
    BitSet missing = BitSet.valueOf(stored.view());
    missing.flip(0, pieces);
    return missing;
  }

  public boolean complete() {
    return missing().isEmpty();
  }
}
