package dev.parley.node.http.server;

import dev.parley.protocol.Limits;

/** The size of a response with several identities. */
public final class IdentitiesSize {

  /** The maximum number of identities per request. */
  public static final int MAX_USERS = 256;

  /** The minimum size of one user in the request: an address in quotes. */
  private static final int ADDRESS_BYTES = 44;

  private IdentitiesSize() {}

  /** The most that an identity takes in JSON. */
  public static int jsonBytes(int blobBytes) {
    return 512 + 4 * blobBytes / 3;
  }

  /** The size with the longest identities of as many users as a body of this length can name. */
  static long longestResponse(long bodyBytes) {
    return Math.min(MAX_USERS, bodyBytes / ADDRESS_BYTES) * jsonBytes(Limits.BLOB_BYTES);
  }
}
