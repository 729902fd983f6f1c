package dev.parley.node.http.server;

import dev.parley.protocol.Limits;

/// The size of a response with several identities.
public final class IdentitiesSize {

  /// The maximum number of identities per request.
  public static final int MAX_USERS = 256;

  /// The minimum request bytes per user: a quoted address.
  private static final int ADDRESS_BYTES = 44;

  private IdentitiesSize() {}

  /// Returns an upper bound on an identity's JSON size.
  public static int jsonBytes(int blobBytes) {
    return 512 + 4 * blobBytes / 3;
  }

  /// Returns the worst-case response size for a request body of this length.
  static long longestResponse(long bodyBytes) {
    return Math.min(MAX_USERS, bodyBytes / ADDRESS_BYTES) * jsonBytes(Limits.BLOB_BYTES);
  }
}
