package dev.parley.client.e2ee;

import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Optional;

/// A message that requests missing keys from the other users of a chat. It supersedes its author's
/// earlier requests.
///
/// @param answers how many users should answer; 0 withdraws the request
record KeyRequest(int answers, List<Hash> ids) {

  static final int TYPE = 18;
  static final int MAX_IDS = 64;
  static final int MAX_ANSWERS = 64;
  static final KeyRequest NONE = new KeyRequest(0, List.of());

  /// Parses a key request; empty if the message is not one, or is malformed.
  static Optional<KeyRequest> of(Draft message) {
    int length = message.control().length();
    if (message.type() != TYPE || length % Hash.LENGTH != 1 || length / Hash.LENGTH > MAX_IDS) {
      return Optional.empty();
    }
    ByteReader in = new ByteReader(message.control());
    return Optional.of(new KeyRequest(in.u8(), in.hashes(length / Hash.LENGTH)));
  }

  Draft toDraft() {
    return Draft.control(TYPE, new ByteWriter().u8(answers).all(ids).toBytes());
  }
}
