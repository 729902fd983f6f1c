package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;

/// A membership change was not made, because it would permanently confirm unusually many joins.
/// Revoking an invite link or removing its creator keeps the invitees, whose ops every client must
/// then load. Ask the user, and then either remove the invitees or retry with
/// [ParleyClient#allowingManyJoins].
@Stable
public final class ManyJoinsException extends ParleyException {

  private static final long serialVersionUID = 1;

  public ManyJoinsException(int limit) {
    super(
        "this would keep more than "
            + limit
            + " joins and links in one day; somebody may have added many keys with a link");
  }
}
