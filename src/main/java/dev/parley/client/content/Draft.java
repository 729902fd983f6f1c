package dev.parley.client.content;

import dev.parley.base.Stable;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The type, text and control of a message. [Content] says what they mean.
@Stable
public final class Draft {

  private final String text;
  private final int type;
  private final Bytes control;
  private final Directive directive;

  Draft(String text, int type, Bytes control, Directive directive) {
    this.text = text;
    this.type = type;
    this.control = control;
    this.directive = directive;
  }

  public static Draft of(String text, int type, Bytes control) {
    return new Draft(text, type, control, Directive.NONE);
  }

  public static Draft text(String text) {
    return of(text, Content.Type.TEXT.number(), Bytes.EMPTY);
  }

  public static Draft of(SignedMessage message) {
    Directive directive = message instanceof Message record ? record.directive() : Directive.NONE;
    return new Draft(message.text(), message.type(), message.control(), directive);
  }

  /// Creates a message of `type` without text.
  public static Draft control(int type, Bytes control) {
    return of("", type, control);
  }

  /// Returns the text; may be empty if there is control.
  public String text() {
    return text;
  }

  /// Returns the `msg_type`; 0 for a regular message.
  public int type() {
    return type;
  }

  /// Returns opaque bytes, empty for none.
  public Bytes control() {
    return control;
  }

  /// Returns the instructions for nodes, such as an expiry time.
  Directive directive() {
    return directive;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Draft that
        && text.equals(that.text)
        && type == that.type
        && control.equals(that.control)
        && directive.equals(that.directive);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, type, control, directive);
  }

  @Override
  public String toString() {
    return "Draft" + Arrays.asList(text, type, control, directive);
  }
}
