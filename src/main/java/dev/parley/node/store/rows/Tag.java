package dev.parley.node.store.rows;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;

/// Creates tags, the 64-bit keys by which arrivals are looked up: two bits for the kind of tag,
/// then the first 62 bits of an id. Two ids may share a tag, so the record itself decides whom it
/// concerns.
public final class Tag {

  public static final long NONE = 0;

  private static final int ID_BITS = 62;

  private static final long USER = 0;
  private static final long GROUP = 1;
  private static final long IDENTITY = 3;

  private Tag() {}

  /// The tag for one user's events, such as dialog messages and changes of the user's role.
  public static long user(Address user) {
    return of(USER, user);
  }

  /// Returns the tag for a group's messages and ops. A roster's tag also covers all identities.
  public static long group(Hash chat) {
    return of(GROUP, chat);
  }

  /// Returns the tag for a user's identity, which dialog partners and co-members follow at a node
  /// that is not private.
  public static long identity(Address user) {
    return of(IDENTITY, user);
  }

  private static long of(long purpose, Bytes id) {
    return purpose << ID_BITS | Keys.longAt(id.view(), 0) >>> Long.SIZE - ID_BITS;
  }
}
