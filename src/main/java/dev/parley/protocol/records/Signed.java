package dev.parley.protocol.records;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import org.jspecify.annotations.Nullable;

/// The fields that all records have in common.
///
/// @param author the user who signed
/// @param originTs the signed time, in Unix milliseconds
/// @param origin the node to which the author sent it; signed, too
/// @param version the signature scheme: see [SigningString]
/// @param signature of the record's signing string
/// @param hlc the HLC timestamp that the origin assigned, 0 before that
public record Signed(
    Address author,
    long originTs,
    NodeId origin,
    int version,
    @Nullable Signature signature,
    long hlc) {

  /// A placeholder signature for computing a record's signing string, which does not depend on it.
  public static final Signature UNSIGNED = Signature.of(new byte[Signature.LENGTH]);

  public Signed {
    if (originTs < 0) {
      throw new MalformedException("ts", "must not be negative");
    }
    if (version != SigningString.PLAIN && version != SigningString.PERSONAL_SIGN) {
      throw new MalformedException("sv", "must be 1 or 2");
    }
  }

  public Signed withHlc(long timestamp) {
    return new Signed(author, originTs, origin, version, signature, timestamp);
  }

  /// Returns the signature, where the record is known to be signed already.
  public Signature requireSignature() {
    return requireNonNull(signature, "the record is not signed");
  }
}
