package dev.parley.crypto;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.signal.Signal;
import java.util.Arrays;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.jspecify.annotations.Nullable;

/// Authenticates records and requests, on nodes and in clients. It recovers the secp256k1 public
/// key from the signature of a [SigningString], and compares the derived address with the claimed
/// one. Thread-safe.
public final class Signatures {

  private static final int ADDRESS_OFFSET = Keccak256.LENGTH - Address.LENGTH;

  private final Secp256k1 curve;

  public Signatures(Secp256k1 curve) {
    this.curve = curve;
  }

  public boolean verify(SignedRecord record) {
    byte[] text = SigningString.ofRecord(record);
    return signedBy(
        record.author(), record.signed().version(), text, record.signed().requireSignature());
  }

  public boolean verify(Signal signal) {
    Signed signed = signal.signed();
    return signedBy(
        signed.author(), signed.version(), signal.signingString(), signed.requireSignature());
  }

  /// Whether a text was signed by the key of an address.
  ///
  /// @param version [SigningString#PLAIN] or [SigningString#PERSONAL_SIGN]
  public boolean signedBy(Address claimed, int version, byte[] text, Signature signature) {
    byte[] hash = TextDigest.of(version, text);
    int recoveryId = signature.recoveryId();
    // Some signers write a wrong v, so the other recovery id is tried too.
    return matches(claimed, curve.recover(hash, signature.view(), recoveryId))
        || matches(claimed, curve.recover(hash, signature.view(), 1 - recoveryId));
  }

  /// Recovers the address that has signed a text; null if the signature is invalid for every key.
  public @Nullable Address signerOf(byte[] text, Signature signature) {
    byte[] point =
        curve.recover(
            TextDigest.of(SigningString.PLAIN, text), signature.view(), signature.recoveryId());
    return point == null ? null : address(point);
  }

  /// Whether a recovered public key has the claimed address, compared in constant time.
  private static boolean matches(Address claimed, byte @Nullable [] point) {
    if (point == null) {
      return false;
    }
    byte[] hash = Keccak256.hash(point);
    int difference = 0;
    for (int i = 0; i < Address.LENGTH; i++) {
      difference |= hash[ADDRESS_OFFSET + i] ^ claimed.at(i);
    }
    return difference == 0;
  }

  /// Derives a node's roster address from its peer id, if that contains a valid key.
  public static @Nullable Address addressOf(NodeId node) {
    try {
      byte[] point =
          CustomNamedCurves.getByName("secp256k1")
              .getCurve()
              .decodePoint(node.publicKey())
              .getEncoded(false);
      return address(Arrays.copyOfRange(point, 1, point.length));
    } catch (IllegalArgumentException notOnCurve) {
      return null;
    }
  }

  /// The id of the node that has signed a record with its own key; null for any other author.
  public static @Nullable NodeId nodeOf(SignedRecord record) {
    NodeId origin = record.signed().origin();
    return record.author().equals(addressOf(origin)) ? origin : null;
  }

  /// The address of a public key given as x and y.
  static Address address(byte[] point) {
    byte[] address = new byte[Address.LENGTH];
    System.arraycopy(Keccak256.hash(point), ADDRESS_OFFSET, address, 0, Address.LENGTH);
    return Address.of(address);
  }
}
