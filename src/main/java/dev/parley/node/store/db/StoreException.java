package dev.parley.node.store.db;

/** The database can't be opened or used. The message is for the operator. */
public final class StoreException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** The damage, without the advice in the message; null if there is none. */
  private final String defect;

  public StoreException(String message) {
    this(message, (String) null);
  }

  StoreException(String message, String defect) {
    super(message);
    this.defect = defect;
  }

  public StoreException(String message, Throwable cause) {
    super(message, cause);
    defect = null;
  }

  String defect() {
    return defect;
  }
}
