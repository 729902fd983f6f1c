package dev.parley.libp2p.keys;

import dev.parley.base.Base58;
import dev.parley.base.Digests;
import dev.parley.base.MalformedException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The id of a peer: the multihash of its public key. Ids of Ed25519 and secp256k1 keys contain the
/// key itself; for longer keys it is the SHA-256.
public final class PeerId implements Comparable<PeerId> {

  /// The maximum length of a peer id. A SHA-256 id has 34 bytes, and a secp256k1 id 39.
  public static final int MAX_LENGTH = 42;

  private static final byte IDENTITY = 0x00;
  private static final byte SHA_256 = 0x12;
  private static final int SHA_256_LENGTH = 32;

  private final byte[] value;
  private final int hash;
  private @Nullable String text;

  private PeerId(byte[] value) {
    this.value = value;
    this.hash = Arrays.hashCode(value);
  }

  /// Parses a peer id from its binary multihash.
  public static PeerId of(byte[] multihash) {
    if (multihash.length < 2
        || multihash.length > MAX_LENGTH
        || (multihash[1] & 0xff) != multihash.length - 2) {
      throw new MalformedException("a peer id is a multihash of at most " + MAX_LENGTH + " bytes");
    }
    boolean known =
        multihash[0] == IDENTITY || multihash[0] == SHA_256 && multihash[1] == SHA_256_LENGTH;
    if (!known) {
      throw new MalformedException("a peer id is an identity or a SHA-256 multihash");
    }
    PeerId peer = new PeerId(multihash.clone());
    PublicKey key = peer.publicKey();
    if (key != null && !peer.equals(of(key))) {
      throw new MalformedException("the key in a peer id is not in its canonical form");
    }
    return peer;
  }

  public static PeerId of(PublicKey key) {
    byte[] encoded = key.encoded();
    boolean isShort = encoded.length <= MAX_LENGTH;
    byte[] digest = isShort ? encoded : Digests.sha256(encoded);
    byte[] multihash = new byte[2 + digest.length];
    multihash[0] = isShort ? IDENTITY : SHA_256;
    multihash[1] = (byte) digest.length;
    System.arraycopy(digest, 0, multihash, 2, digest.length);
    return new PeerId(multihash);
  }

  /// Reads either text form: base58btc, or a CID of version 1 in base32 or base58btc.
  public static PeerId parse(String text) {
    if (text.length() > 2 * MAX_LENGTH) {
      throw new MalformedException("a peer id is shorter than that");
    }
    boolean bare = text.startsWith("1") || text.startsWith("Qm");
    return of(bare ? Base58.decode(text, MAX_LENGTH) : Cid.multihash(text));
  }

  /// Returns the public key inlined in the peer id; null if the id is a hash.
  public @Nullable PublicKey publicKey() {
    return value[0] == IDENTITY
        ? PublicKey.decode(Arrays.copyOfRange(value, 2, value.length))
        : null;
  }

  public byte[] bytes() {
    return value.clone();
  }

  @Override
  public int compareTo(PeerId other) {
    return Arrays.compareUnsigned(value, other.value);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PeerId peer && Arrays.equals(value, peer.value);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    String known = text;
    if (known == null) {
      known = Base58.encode(value);
      text = known;
    }
    return known;
  }
}
