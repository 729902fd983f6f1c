package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A chat key with what a device knows about it. The sets name users by their number in a {@link
 * Keyring}.
 */
final class StoredKey {

  final ChatKey key;

  /** The author of the grant that brought it. */
  final Address source;

  /** The users who were readers when the device used it while it fitted. */
  final BitSet readers = new BitSet();

  /** The authors of the messages that it has opened; also the user, after making or using it. */
  final BitSet writers = new BitSet();

  /** The users to whom this device has given it in an answer. */
  final BitSet given = new BitSet();

  /** The grant that a node must have, or nobody else may get the key there. */
  @Nullable Hash grant;

  /** The ops that its grant named and the device lacked then. Null if there were too many. */
  @Nullable List<Hash> awaits;

  StoredKey(ChatKey key, Address source) {
    this.key = key;
    this.source = source;
  }
}
