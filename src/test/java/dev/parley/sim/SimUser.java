package dev.parley.sim;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import java.util.Random;
import java.util.function.Function;

/// Somebody with a key.
record SimUser(int number, SigningKey key) {

  static SimUser of(int number, Random random) {
    byte[] secret = new byte[32];
    random.nextBytes(secret);
    secret[0] = 1; // Below the order of the curve, whatever was drawn.
    return new SimUser(number, SigningKey.of(secret));
  }

  Address address() {
    return key.address();
  }

  /// Signs for a node.
  <R extends SignedRecord> R sign(NodeId node, long ts, Function<Signed, R> content) {
    int version = number % 2 == 0 ? SigningString.PLAIN : SigningString.PERSONAL_SIGN;
    return new RequestSigner(key, version, node).record(ts, content);
  }
}
