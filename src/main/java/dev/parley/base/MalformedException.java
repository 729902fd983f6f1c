package dev.parley.base;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Thrown for invalid external input. Cheap to throw: it has no stack trace.
@Stable
public final class MalformedException extends ParleyException {

  private static final long serialVersionUID = 1;

  private static final int MAX_LENGTH = 300;

  private final @Nullable String field;

  public MalformedException(String message) {
    this(null, message);
  }

  /// Creates an exception for an invalid field.
  ///
  /// @param reason what is wrong with the field, as the end of a sentence that begins with the
  ///   field's name
  public MalformedException(@Nullable String field, String reason) {
    super(printable(reason), null, false);
    this.field = field;
  }

  /// Prevents log injection: a reason may quote the input, so it is truncated and kept on one line.
  private static String printable(String reason) {
    String start = reason.length() > MAX_LENGTH ? reason.substring(0, MAX_LENGTH) : reason;
    for (int i = 0; i < start.length(); i++) {
      if (Character.isISOControl(start.charAt(i))) {
        return start.replaceAll("[\\p{Cntrl}\\x{80}-\\x{9f}]", "?");
      }
    }
    return start;
  }

  /// Returns the protocol's name of the invalid field; null if the input has no fields.
  public @Nullable String field() {
    return field;
  }

  public String reason() {
    return Objects.requireNonNull(super.getMessage());
  }

  @Override
  public String getMessage() {
    return field == null ? reason() : field + " " + reason();
  }
}
