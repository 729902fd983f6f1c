package dev.parley.client.files;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import java.util.Arrays;

/// The concatenated hashes of a file's pieces.
record PieceList(byte[] bytes) {

  Hash fileId() {
    return Hash.of(Blake3.hash(bytes));
  }

  /// Whether a piece's hash matches the list entry at an index.
  boolean has(int index, byte[] piece) {
    int at = index * Hash.LENGTH;
    return Arrays.equals(bytes, at, at + Hash.LENGTH, Blake3.hash(piece), 0, Hash.LENGTH);
  }
}
