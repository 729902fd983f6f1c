package dev.parley.client.e2ee;

import dev.parley.base.ParleyException;
import dev.parley.base.Preview;
import dev.parley.protocol.Address;

/// A message to a dialog was not sent, because the other user has no key for encrypted messages.
@Preview
public final class NoEncryptionException extends ParleyException {

  private static final long serialVersionUID = 1;

  private final transient Address user;

  NoEncryptionException(Address user) {
    super(user + " has no key for encrypted messages");
    this.user = user;
  }

  /// Returns the user who could not read the message.
  public Address user() {
    return user;
  }
}
