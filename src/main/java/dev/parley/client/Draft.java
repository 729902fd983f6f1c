package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Message;

/**
 * The type, text and control of a message. {@link Content} says what they mean.
 *
 * @param text may be empty if there is control
 * @param type 0 for a regular message
 * @param control opaque bytes, empty for none
 * @param directive how nodes treat the message
 */
@Stable
public record Draft(String text, int type, Bytes control, Directive directive) {

  /** A message without a directive. */
  public Draft(String text, int type, Bytes control) {
    this(text, type, control, Directive.NONE);
  }

  /** A regular message. */
  public static Draft text(String text) {
    return new Draft(text, Content.Type.TEXT.number(), Bytes.EMPTY);
  }

  /** The fields of a message. */
  public static Draft of(Message message) {
    return new Draft(message.text(), message.type(), message.control(), message.directive());
  }

  /** A message of {@code type} without text. */
  public static Draft control(int type, Bytes control) {
    return new Draft("", type, control);
  }

  /** The same message with this directive. */
  public Draft with(Directive other) {
    return new Draft(text, type, control, other);
  }
}
