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

/**
 * Creates the signatures by which a node authenticates one user. A record's signature covers its
 * content, and is replicated with it. A request's signature covers its method, path and body. Both
 * include the time and the target node; see {@link SigningString}. Immutable.
 */
public final class RequestSigner {

  /**
   * A placeholder signature for computing a record's signing string, which does not depend on it.
   */
  private static final Signature UNSIGNED = Signature.of(new byte[Signature.LENGTH]);

  private final SigningKey key;
  private final int version;
  private final NodeId node;

  /**
   * @param version see {@link SigningString}
   */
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

  /**
   * Signs a record.
   *
   * @param content creates the record from its author, time and signature
   */
  public <R extends SignedRecord> R record(long ts, Function<Signed, R> content) {
    Signed unsigned = signed(ts, UNSIGNED);
    byte[] text = SigningString.ofRecord(content.apply(unsigned));
    return content.apply(signed(ts, key.sign(version, text)));
  }

  /** Signs a typing signal; see {@link #record}. */
  Signed signal(long ts, Function<Signed, Signal> content) {
    return signed(ts, key.sign(version, content.apply(signed(ts, UNSIGNED)).signingString()));
  }

  /** Signs a request that stores nothing. */
  public Signed request(String method, String pathAndQuery, long ts, byte[] body) {
    byte[] text =
        SigningString.ofRequest(method, pathAndQuery, address(), ts, node.toString(), body);
    return signed(ts, key.sign(version, text));
  }

  private Signed signed(long ts, Signature signature) {
    return new Signed(address(), ts, node, version, signature, 0);
  }
}
