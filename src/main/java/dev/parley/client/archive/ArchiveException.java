package dev.parley.client.archive;

/** Thrown if an archive is refused. Nothing was changed. */
public final class ArchiveException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Why an archive is refused. */
  public enum Reason {
    NOT_AN_ARCHIVE,
    WRONG_PASSPHRASE,
    DAMAGED,
    OTHER_USER,
    EARLIER_VERSION
  }

  private final Reason reason;

  ArchiveException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
