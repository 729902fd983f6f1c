package dev.parley.client.e2ee;

/** The encryption state of a message. */
public sealed interface Protection {

  /** It was not encrypted: every node could read it. */
  record None() implements Protection {}

  /**
   * It was encrypted, and this device could open it.
   *
   * @param isShared whether later members of its group may get its key, while history is on
   */
  record Encrypted(boolean isShared) implements Protection {}

  /** It is encrypted, and this device cannot open it. */
  record Unreadable(Reason reason) implements Protection {}

  /** Why a message cannot be opened. */
  enum Reason {
    /** Its key is missing. It opens when a device that may give the key sees the request for it. */
    WAITING("waiting for another member to come online"),
    /** Its key has been missing for a week, or an earlier version has encrypted it. */
    NO_KEY("not available"),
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
