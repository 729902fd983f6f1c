package dev.parley.client.e2ee;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.List;

/**
 * A message was not sent, because not all of its readers have a key for encrypted messages, and the
 * user did not agree to plain text.
 */
@Stable
public final class NoEncryptionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient List<Address> users;
  private final boolean hadKey;

  NoEncryptionException(List<Address> users, boolean hadKey) {
    super(
        hadKey
            ? users.get(0) + " has no key for encrypted messages any more, or the node hides it"
            : users.get(0) + " has no key for encrypted messages");
    this.users = List.copyOf(users);
    this.hadKey = hadKey;
  }

  /** The users who could not read the message if it were encrypted. */
  public List<Address> users() {
    return users;
  }

  /**
   * Whether a key was seen earlier. If so, a node may hide it, and the user must agree each time.
   */
  public boolean hadKey() {
    return hadKey;
  }
}
