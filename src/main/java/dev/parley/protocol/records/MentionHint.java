package dev.parley.protocol.records;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A mention hint is an addressed, expiring message of type 0 in a group, whose text is the id of
/// another message by the same author. It asks nodes to push that message to the addressees
/// although they have muted the chat.
public final class MentionHint {

  /// The addressee that stands for all members. Nodes honor it only from an admin.
  public static final Address ALL = Address.of(new byte[Address.LENGTH]);

  private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

  private MentionHint() {}

  /// Returns the id that a hint names, or null if the message is not a hint.
  public static @Nullable Hash targetOf(Message message) {
    boolean isHint =
        message.type() == 0
            && message.kind() != ChatKind.DM
            && message.directive().isEphemeral()
            && ID.matcher(message.text()).matches();
    return isHint ? Hash.parse(message.text()) : null;
  }

  /// Whether a message is a hint for all members.
  public static boolean isForAll(Message message) {
    return message.directive().to().contains(ALL) && targetOf(message) != null;
  }
}
