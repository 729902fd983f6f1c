package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stored state of a current or former member.
///
/// @param role the current role, null for a non-member
/// @param since when the unbroken membership began, 0 for a non-member
/// @param by the author of the op that gave the user the current role, null for a non-member
/// @param rank the seniority of the oldest op that still makes the user admin, null if none does
/// @param hasLostRole whether one of the user's grants has ended
/// @param membership all grants of the user; null if there are too many for a row, which happens
///   only if an admin or a hostile node adds the same user repeatedly
public record MemberRow(
    @Nullable Role role,
    long since,
    @Nullable Address by,
    @Nullable Seniority rank,
    boolean hasLostRole,
    @Nullable Membership membership) {

  public static final MemberRow STRANGER = of(Membership.NONE);

  /// The maximum number of grants in a member's row, which keeps it to a few kilobytes.
  static final int MAX_GRANTS = 64;

  private static final int HEAD = 1 + 8 + Address.LENGTH + 4 + Hash.LENGTH + 1;
  private static final int GRANT = 4 + Hash.LENGTH + 1 + Address.LENGTH + 8 + 8 + 2;

  // Sentinels that replace the number of grants when they overflow the row.
  private static final int TOO_MANY_OPEN = 254;
  private static final int TOO_MANY = 255;

  public static MemberRow of(Membership membership) {
    Grant origin = membership.origin();
    Grant senior = membership.seniorGrant();
    return new MemberRow(
        membership.role(),
        membership.since(),
        origin == null ? null : origin.by(),
        senior == null ? null : senior.seniority(),
        membership.hasRevokedGrant(),
        membership.grants().size() > MAX_GRANTS ? null : membership);
  }

  public boolean isMember() {
    return role != null;
  }

  public boolean isAdmin() {
    return role == Role.ADMIN;
  }

  /// See [Membership#inviter]. With too many grants, the user who gave the current role.
  public @Nullable Address inviter() {
    return membership == null ? by : membership.inviter();
  }

  /// See [Membership#removedAt]. With too many grants, a removal is assumed.
  public long removedAt() {
    return membership == null ? since : membership.removedAt();
  }

  /// Whether an op that the user signs may be authorized.
  public boolean mayHaveAuthority() {
    return membership == null || membership.grants().stream().anyMatch(Grant::hasAuthority);
  }

  byte[] encode() {
    List<Grant> grants = membership == null ? List.of() : membership.grants();
    ByteBuffer out = ByteBuffer.allocate(HEAD + grants.size() * GRANT);
    out.put((byte) (role == null ? -1 : role.ordinal())).putLong(since);
    out.put(by == null ? new byte[Address.LENGTH] : by.view());
    put(out, rank == null ? new Seniority(-1, Hash.of(new byte[Hash.LENGTH])) : rank);
    out.put((byte) (membership != null ? grants.size() : hasLostRole ? TOO_MANY : TOO_MANY_OPEN));
    for (Grant grant : grants) {
      put(out, grant.seniority()).put((byte) grant.role().ordinal()).put(grant.by().view());
      out.putLong(grant.from()).putLong(grant.until());
      out.put((byte) (grant.removed() ? 1 : 0)).put((byte) (grant.hasAuthority() ? 1 : 0));
    }
    return out.array();
  }

  /// Whether an encoded row is that of a current member; there may be many former ones.
  public static boolean isMember(byte[] value) {
    return value.length > 0 && value[0] >= 0;
  }

  public static MemberRow decode(byte[] value) {
    int grantBytes = value.length - HEAD;
    int number = grantBytes < 0 ? -1 : value[HEAD - 1] & 0xff;
    if (number < 0 || grantBytes != (number >= TOO_MANY_OPEN ? 0 : number * GRANT)) {
      throw new MalformedException("member", "has a wrong length");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    Role role = role(in.get());
    long since = in.getLong();
    Address by = Address.of(bytes(in, Address.LENGTH));
    Seniority rank = seniority(in);
    int count = in.get() & 0xff;
    List<Grant> grants = new ArrayList<>();
    for (int left = count >= TOO_MANY_OPEN ? 0 : count; left > 0; left--) {
      grants.add(
          new Grant(
              seniority(in),
              requireNonNull(role(in.get())),
              Address.of(bytes(in, Address.LENGTH)),
              in.getLong(),
              in.getLong(),
              in.get() != 0,
              in.get() != 0));
    }
    return new MemberRow(
        role,
        since,
        role == null ? null : by,
        rank.depth() < 0 ? null : rank,
        count == TOO_MANY || new Membership(grants).hasRevokedGrant(),
        count >= TOO_MANY_OPEN ? null : new Membership(grants));
  }

  static @Nullable Role role(byte number) {
    return number < 0 ? null : Role.of(number);
  }

  private static ByteBuffer put(ByteBuffer out, Seniority seniority) {
    return out.putInt(seniority.depth()).put(seniority.op().view());
  }

  private static Seniority seniority(ByteBuffer in) {
    return new Seniority(in.getInt(), Hash.of(bytes(in, Hash.LENGTH)));
  }

  static byte[] bytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
