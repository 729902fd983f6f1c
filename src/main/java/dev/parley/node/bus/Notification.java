package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An event for which a user may get a push.
///
/// @param author who has caused the event; the applicant of a join request
/// @param id the id of the message, null for an op
/// @param hlc the HLC timestamp of the message or op
public record Notification(
    Cause cause, Hash chat, boolean inDialog, Address author, @Nullable Hash id, long hlc) {

  /// The kinds of event.
  public enum Cause {
    TEXT,
    /// A text in a muted group, which a mention hint has named.
    MENTION,
    /// The user was added to a group.
    INVITATION,
    /// Somebody asks to join the network of which the user is an admin.
    REQUEST,
    /// An admin has approved the user's join request.
    APPROVAL
  }

  /// An event that should trigger a push notification.
  ///
  /// @param starter who started the chat; null if the user has accepted it
  public record Notice(Notification notification, @Nullable Address starter) {}

  /// The response to [Query.ShouldNotify].
  public record Notices(List<Notice> all) {}

  public static Notification of(Message text) {
    return new Notification(
        Cause.TEXT, text.chat(), text.kind() == ChatKind.DM, text.author(), text.key(), text.hlc());
  }

  public static Notification of(Cause cause, MemberOp add) {
    Address author = cause == Cause.REQUEST ? add.target() : add.author();
    return new Notification(cause, add.chat(), false, author, null, add.hlc());
  }

  public Notification asMention() {
    return new Notification(Cause.MENTION, chat, inDialog, author, id, hlc);
  }
}
