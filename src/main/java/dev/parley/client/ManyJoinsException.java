package dev.parley.client;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/**
 * A change was not made, because it would confirm unusually many joins. Revoking a link or removing
 * its maker keeps those who came by it, and all clients then load these joins for good. Ask the
 * user. Then throw them out instead, or try again with {@link ParleyClient#allowingManyJoins}.
 */
@Stable
@NullMarked
public final class ManyJoinsException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public ManyJoinsException(int limit) {
    super(
        "this would keep more than "
            + limit
            + " joins and links in one day; somebody may have added many keys with a link");
  }
}
