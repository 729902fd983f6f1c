package dev.parley.client.network;

import dev.parley.protocol.Address;
import java.math.BigInteger;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds one user in a list of members, which is paged by address. */
public final class MemberCursor {

  private MemberCursor() {}

  /** Returns the cursor of the page that starts with an address; null for the first page. */
  public static @Nullable Address before(Address address) {
    BigInteger number = new BigInteger(1, address.view());
    return number.signum() == 0
        ? null
        : Address.parse(String.format(Locale.ROOT, "0x%040x", number.subtract(BigInteger.ONE)));
  }
}
