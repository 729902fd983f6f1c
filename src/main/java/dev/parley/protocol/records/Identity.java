package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import java.nio.ByteBuffer;

/// A user's public profile: a small opaque blob. The newest version replaces older ones.
public record Identity(Bytes blob, Signed signed, Hash digest, Hash key) implements SignedRecord {

  /// The last-write-wins order of a user's identities: the highest (ts, digest) is the newest. The
  /// HLC timestamp is not used, because it is unsigned and anybody could raise it.
  public record Version(long ts, Hash digest) implements Comparable<Version> {

    public static Version of(Bytes blob, long ts) {
      return new Version(ts, digestOf(blob));
    }

    @Override
    public int compareTo(Version other) {
      int byTime = Long.compare(ts, other.ts);
      return byTime != 0 ? byTime : digest.compareTo(other.digest);
    }
  }

  /// Checks the blob and derives digest and key.
  public static Identity of(Bytes blob, Signed signed) {
    if (blob.length() > Limits.BLOB_BYTES) {
      throw new MalformedException("blob", "must be at most " + Limits.BLOB_BYTES + " bytes");
    }
    return new Identity(blob, signed, digestOf(blob), Ids.identity(signed.author()));
  }

  private static Hash digestOf(Bytes blob) {
    return Hash.of(Blake3.hash(content(blob)));
  }

  private static byte[] content(Bytes blob) {
    return ByteBuffer.allocate(4 + blob.length()).putInt(blob.length()).put(blob.view()).array();
  }

  @Override
  public byte[] content() {
    return content(blob);
  }

  public Version version() {
    return new Version(signed.originTs(), digest);
  }

  /// Compares with another identity of the same user; positive if this one is newer.
  public int compareVersion(Identity other) {
    return version().compareTo(other.version());
  }

  @Override
  public boolean isAtLeastAsNewAs(SignedRecord other) {
    return compareVersion((Identity) other) >= 0;
  }

  @Override
  public int contentBytes() {
    return blob.length();
  }

  @Override
  public Domain domain() {
    return Domain.IDENTITY;
  }

  @Override
  public Identity withHlc(long hlc) {
    return new Identity(blob, signed.withHlc(hlc), digest, key);
  }
}
