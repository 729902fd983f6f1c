package dev.parley.client.content;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Message;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The type, text and control of a message. {@link Content} says what they mean.
 *
 * @param text may be empty if there is control
 * @param type 0 for a regular message
 * @param control opaque bytes, empty for none
 * @param directive how nodes treat the message
 */
@Stable
@NullMarked
public record Draft(String text, int type, Bytes control, @Internal Directive directive) {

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
  @Internal
  public Draft with(Directive other) {
    return new Draft(text, type, control, other);
  }

  /**
   * What the sender of a message believes. If the node knows better, it stores nothing and answers
   * {@code moved_on}. Each part may be null.
   *
   * @param opsCursor the group has no ops after this cursor
   * @param rosterCursor the same for the roster
   * @param identities these users, at most two, have no newer identities
   * @param record the chat has the message with this id
   */
  @Internal
  public record Conditions(
      @Nullable String opsCursor,
      @Nullable String rosterCursor,
      @Nullable Map<Address, Identity.Version> identities,
      @Nullable Hash record) {

    public static final Conditions NONE = new Conditions(null, null, null, null);
  }
}
