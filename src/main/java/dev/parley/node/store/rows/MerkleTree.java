package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Blake3;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The Merkle tree of a domain: 65 536 leaves, each the XOR of the elements in its bucket, 256 inner
 * nodes and a root. Inner hashes are computed lazily, so an insert is one XOR. It always needs
 * about 2.1 MB.
 */
public final class MerkleTree {

  public static final int BUCKETS = 65_536;
  public static final int PARENTS = 256;
  public static final int HASH = 32;

  /** The size of all children of a node. */
  public static final int FAMILY_BYTES = PARENTS * HASH;

  private static final byte[] EMPTY_PARENT = Blake3.hash(new byte[FAMILY_BYTES]);

  private final byte[] leaves = new byte[BUCKETS * HASH];
  private final byte[] parents = new byte[PARENTS * HASH];
  private final BitSet dirty = new BitSet(PARENTS);
  private final BitSet unsaved = new BitSet(PARENTS);
  private long count;

  public MerkleTree() {
    for (int i = 0; i < PARENTS; i++) {
      System.arraycopy(EMPTY_PARENT, 0, parents, i * HASH, HASH);
    }
  }

  /** Inserts or removes an element, which is the same XOR. */
  synchronized void toggle(byte[] key, int keyOffset, byte[] element, int countChange) {
    int bucket = (key[keyOffset] & 0xff) << 8 | key[keyOffset + 1] & 0xff;
    int at = bucket * HASH;
    for (int i = 0; i < HASH; i++) {
      leaves[at + i] ^= element[i];
    }
    dirty.set(bucket >>> 8);
    unsaved.set(bucket >>> 8);
    count += countChange;
  }

  public synchronized long count() {
    return count;
  }

  public synchronized byte[] root() {
    refresh();
    return Blake3.hash(parents);
  }

  /** The 256 inner nodes, one after the other. */
  public synchronized byte[] level1() {
    refresh();
    return parents.clone();
  }

  /** The 256 leaves under an inner node, one after the other. */
  public synchronized byte[] leaves(int parent) {
    return Arrays.copyOfRange(leaves, parent * FAMILY_BYTES, (parent + 1) * FAMILY_BYTES);
  }

  /**
   * Fills an empty tree from a saved copy.
   *
   * @param saved the leaves under an inner node; null if it never had a record
   */
  synchronized void load(long records, IntFunction<byte @Nullable []> saved) {
    count = records;
    for (int parent = 0; parent < PARENTS; parent++) {
      byte[] family = saved.apply(parent);
      if (family == null) {
        continue;
      }
      if (family.length != FAMILY_BYTES) {
        throw new MalformedException(
            "leaves", String.format(Locale.ROOT, "must be %d bytes", FAMILY_BYTES));
      }
      System.arraycopy(family, 0, leaves, parent * FAMILY_BYTES, FAMILY_BYTES);
      dirty.set(parent);
    }
  }

  /** The inner nodes whose leaves have changed since the tree was loaded or saved. */
  synchronized int[] unsavedParents() {
    return unsaved.stream().toArray();
  }

  synchronized void markSaved() {
    unsaved.clear();
  }

  boolean hasSameRecords(MerkleTree other) {
    return count() == other.count() && Arrays.equals(root(), other.root());
  }

  private void refresh() {
    for (int i = dirty.nextSetBit(0); i >= 0; i = dirty.nextSetBit(i + 1)) {
      byte[] hash = Blake3.hash(leaves, i * FAMILY_BYTES, FAMILY_BYTES);
      System.arraycopy(hash, 0, parents, i * HASH, HASH);
    }
    dirty.clear();
  }
}
