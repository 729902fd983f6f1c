package dev.parley.compat.demos.bus;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.Bytes;

/// A message between Demos users, which is kept until its recipient has received it.
///
/// @param realm the namespace of the names: `signaling`, or `l2ps:` and the network's name
/// @param from the sender's name in the realm
/// @param to the recipient's name in the realm
/// @param hash the sender's hash, by which repeats are detected; empty for a message without
///   history, which is deleted after delivery
/// @param content the opaque content
public record Letter(String realm, String from, String to, String hash, Bytes content) {

  /// The maximum length of a name, realm or hash, in UTF-8 bytes.
  public static final int MAX_NAME_BYTES = 4 << 10;

  public static final int MAX_CONTENT_BYTES = 16 << 20;

  /// @throws MalformedException if a field is too long or isn't valid Unicode
  public Letter {
    requireName(realm, "realm");
    requireName(from, "from");
    requireName(to, "to");
    requireName(hash, "hash");
    if (content.length() > MAX_CONTENT_BYTES) {
      throw new MalformedException("content", "must be at most " + MAX_CONTENT_BYTES + " bytes");
    }
  }

  static void requireName(String name, String field) {
    if (name.length() > MAX_NAME_BYTES || Utf8.encode(name, field).length > MAX_NAME_BYTES) {
      throw new MalformedException(field, "must be at most " + MAX_NAME_BYTES + " bytes");
    }
  }

  /// Whether the message stays in the history after delivery, and is deduplicated.
  public boolean hasHistory() {
    return !hash.isEmpty();
  }
}
