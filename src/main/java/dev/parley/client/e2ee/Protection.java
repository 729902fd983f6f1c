package dev.parley.client.e2ee;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import java.util.Set;

/** The encryption state of a message. */
@Stable
public sealed interface Protection {

  /** It was not encrypted: every node could read it. */
  record None() implements Protection {}

  /**
   * It was encrypted, and this device could open it.
   *
   * @param outsiders users who could also read it, but were not members of the group
   * @param excluded members who could not read it
   * @param toReplacedKey whether it was encrypted for a key that a new beginning had replaced: its
   *     author was shown an old identity, and whoever has the old keys can read it
   */
  record Encrypted(Set<Address> outsiders, Set<Address> excluded, boolean toReplacedKey)
      implements Protection {}

  /** It is encrypted, and this device cannot open it. */
  record Unreadable(Reason reason) implements Protection {}

  /** Why a message cannot be opened. */
  enum Reason {
    WAITING("waiting for the key"),
    NO_KEY("encrypted for a key that this device does not have"),
    NEWER("sent by a newer version"),
    DAMAGED("damaged, or copied from another chat or author");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
