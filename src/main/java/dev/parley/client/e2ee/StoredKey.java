package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A chat key with its local metadata. The bit sets refer to users by their index in the [Keyring].
final class StoredKey {

  final ChatKey key;

  /// The author of the grant that delivered the key.
  final Address source;

  /// The users who were readers at a time when the key was current and the device used it.
  final BitSet readers = new BitSet();

  /// The authors of messages decrypted with the key, and the local user after creating or using it.
  final BitSet writers = new BitSet();

  /// The users to whom this device has granted the key in answer to a request.
  final BitSet given = new BitSet();

  /// The id of the key's grant. Sending requires the node to have it, so that readers can obtain
  /// the key.
  @Nullable Hash grant;

  /// The ops that the key's grant referenced and the device was missing then. Null if there were
  /// too many.
  @Nullable List<Hash> missingOps;

  StoredKey(ChatKey key, Address source) {
    this.key = key;
    this.source = source;
  }
}
