package dev.parley.base;

import org.jspecify.annotations.Nullable;

/// The supertype of every failure that Parley's stable API reports. Misuse of the API causes the
/// standard exceptions of the JDK instead, so catching this type hides no bug of the caller.
@Stable
public abstract class ParleyException extends RuntimeException {

  private static final long serialVersionUID = 1;

  protected ParleyException(String message) {
    super(message);
  }

  protected ParleyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /// Lets a subclass omit the stack trace, which makes it cheap to throw.
  protected ParleyException(String message, @Nullable Throwable cause, boolean hasStackTrace) {
    super(message, cause, hasStackTrace, hasStackTrace);
  }
}
