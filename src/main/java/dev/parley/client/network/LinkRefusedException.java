package dev.parley.client.network;

import dev.parley.base.ParleyException;
import dev.parley.base.Preview;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// An invite link was rejected. The message tells the user why, and whom to ask.
@Preview
public final class LinkRefusedException extends ParleyException {

  public enum Reason {
    /// The node does not know the link.
    UNKNOWN(
        "This link is not known here. Check that you copied all of it, or ask %s for a new one."),
    EXPIRED("This link has expired. Ask %s for a new one."),
    USED_UP("This link has been used up. Ask %s for a new one."),
    REVOKED("This link was turned off. Ask %s for a new one."),
    INVITER_LEFT(
        "This link no longer works, because %s is no longer a member. Ask an admin for a new one."),
    /// The user has been in the network before, or was removed from the group since.
    REMOVED(
        "You were removed or have left, so this link does not work for you. Ask %s to add you again."),
    GROUP_FULL("This group is full. Ask %s to make room."),
    /// The link needs approval, and the list of those who wait is full.
    TOO_MANY_WAITING("Too many people are waiting for approval. Tell %s, and try again later."),
    /// The link leads into a group, but not into the private network that the group is in.
    MEMBERS_ONLY(
        "This link is only for people who are in the network already. Ask %s which admin can invite you."),
    /// A person tried to join by a link for nodes.
    FOR_NODES("This link is for a node, not for a person. Ask %s for a link for people."),
    /// A node tried to join by a link for people.
    FOR_PEOPLE("This link is for a person, not for a node. Ask %s for a link for nodes."),
    /// The link replaces a lost key, and the user has not asked to succeed that key.
    REPLACES_KEY(
        "This link replaces the lost account %2$s, and makes you its owner. If it was yours, join with --replace. Otherwise ask %1$s for an ordinary link."),
    /// The link replaces the very key with which the user tries to join.
    NEEDS_NEW_KEY("This link from %s replaces this key. Join with a new key file."),
    /// The node gave a reason that this client does not know.
    ENDED("This link no longer works. Ask %s for a new one.");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  private static final long serialVersionUID = 1;

  private final Reason reason;

  LinkRefusedException(Reason reason, @Nullable Inviter inviter) {
    this(reason, inviter, null);
  }

  LinkRefusedException(
      Reason reason, @Nullable Inviter inviter, LinkPreview.@Nullable LostAccount lost) {
    super(
        String.format(Locale.ROOT, reason.text, inviter != null ? inviter : unnamed(reason), lost));
    this.reason = reason;
  }

  private static String unnamed(Reason reason) {
    return reason == Reason.INVITER_LEFT ? "its maker" : "the person who sent it";
  }

  public Reason reason() {
    return reason;
  }
}
