package dev.parley.client.http;

import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.signal.Signal;
import java.util.function.Function;

/// Creates the signatures by which a node authenticates one user. A record's signature covers its
/// content, and is replicated with it. A request's signature covers its method, path and body. Both
/// include the time and the target node; see [SigningString]. Immutable.
public final class RequestSigner {

  private final SigningKey key;
  private final int version;
  private final NodeId node;

  /// @param version see [SigningString]
  public RequestSigner(SigningKey key, int version, NodeId node) {
    this.key = key;
    this.version = version;
    this.node = node;
  }

  public Address address() {
    return key.address();
  }

  public NodeId node() {
    return node;
  }

  /// Signs a record.
  ///
  /// @param content creates the record from its author, time and signature
  public <R extends SignedRecord> R record(long ts, Function<Signed, R> content) {
    return content.apply(sign(ts, unsigned -> SigningString.ofRecord(content.apply(unsigned))));
  }

  /// Signs a typing signal; see [#record].
  Signed signal(long ts, Function<Signed, Signal> content) {
    return sign(ts, unsigned -> content.apply(unsigned).signingString());
  }

  /// Signs any signing string.
  ///
  /// @param text computes the string from the author, the time and the node; the signature in its
  ///   argument is a placeholder
  public Signed sign(long ts, Function<Signed, byte[]> text) {
    return signed(ts, key.sign(version, text.apply(signed(ts, Signed.UNSIGNED))));
  }

  /// Signs a request that stores nothing.
  public Signed request(String method, String pathAndQuery, long ts, byte[] body) {
    byte[] text =
        SigningString.ofRequest(method, pathAndQuery, address(), ts, node.toString(), body);
    return signed(ts, key.sign(version, text));
  }

  private Signed signed(long ts, Signature signature) {
    return new Signed(address(), ts, node, version, signature, 0);
  }
}
