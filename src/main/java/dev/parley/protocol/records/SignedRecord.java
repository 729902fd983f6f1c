package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;

/// A well-formed record of one of the domains; its signature may be unverified.
public sealed interface SignedRecord permits Message, MemberOp, Identity, ReadMark, FileRecord {

  Domain domain();

  /// Author, signature, origin and HLC timestamp.
  Signed signed();

  /// Encodes the content: the fields that the signature covers, in their fixed layout.
  byte[] content();

  /// BLAKE3 of the content: the last line of the signing string.
  Hash digest();

  /// The key in its domain. Newer identities and read marks replace older ones with this key.
  Hash key();

  /// Whether this record equals or supersedes `other`.
  ///
  /// @param other a record of the same domain with the same key
  boolean isAtLeastAsNewAs(SignedRecord other);

  /// Returns the size of the record's variable-length content. The rest is about a kilobyte at
  /// most.
  int contentBytes();

  /// A copy with the HLC timestamp that its origin assigns.
  SignedRecord withHlc(long hlc);

  /// The HLC timestamp, 0 before the origin has assigned one.
  default long hlc() {
    return signed().hlc();
  }

  default Address author() {
    return signed().author();
  }
}
