package dev.parley.node.store.db;

import org.jspecify.annotations.Nullable;

/// The database can't be opened or used. The message is for the operator.
public final class StoreException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /// The damage, without the advice in the message.
  private final @Nullable String defect;

  public StoreException(String message) {
    this(message, (String) null);
  }

  StoreException(String message, @Nullable String defect) {
    super(message);
    this.defect = defect;
  }

  public StoreException(String message, Throwable cause) {
    super(message, cause);
    defect = null;
  }

  @Nullable String defect() {
    return defect;
  }
}
