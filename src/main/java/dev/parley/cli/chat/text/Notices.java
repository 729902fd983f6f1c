package dev.parley.cli.chat.text;

import dev.parley.cli.shell.TimeText;
import dev.parley.client.ApiException;
import dev.parley.client.Recipient;
import dev.parley.client.UnreachableException;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;

/// The status and error notices of the terminal chat.
public final class Notices {

  public static final String NOT_MEMBER = "You are no longer in this group.";

  private static final String NOT_INVITED =
      "You are not in this private network. Ask one of its admins.";

  private static final String WAITING =
      "You have asked to join, and an admin must still approve that. Try again later.";

  private Notices() {}

  /// Explains why a dialog with a blocked user is empty, and names the command that unblocks the
  /// user.
  public static String hidden(Recipient dialog) {
    return "You have blocked this person, so their answers are hidden. To see the conversation:"
        + " parley chat unblock "
        + dialog;
  }

  /// A one-line description of a failure.
  public static String of(Throwable failure) {
    if (failure instanceof UnreachableException) {
      return "No connection.";
    }
    if (failure instanceof MissingKeysException missing) {
      return of(KeyStatus.of(missing));
    }
    return failure instanceof ApiException refusal ? of(refusal) : message(failure);
  }

  /// Says whether this device has the user's keys, and what to do if not.
  public static String of(KeyStatus status) {
    return switch (status) {
      case KeyStatus.Ready(var since) ->
          "Messages to you are encrypted. Your key was published " + TimeText.date(since) + '.';
      case KeyStatus.Elsewhere(var since) ->
          "Your keys for encrypted messages were made or replaced on another device, "
              + TimeText.date(since)
              + ". Use a new copy of its key file, or give your newest twelve words to"
              + " `parley chat keys enter`. If both are lost: `parley chat keys reset`.";
      case KeyStatus.Unpublished(boolean seenBefore) ->
          seenBefore
              ? "The node shows no key of yours for encrypted messages, although you have published one."
                  + " It may be hiding it. `parley chat keys publish` publishes it again."
              : "You have no keys for encrypted messages yet. If no other device of yours has any, make"
                  + " them with `parley chat keys publish`. If you have just imported recovery words, check"
                  + " them first: no account here has them.";
      case KeyStatus.Unknown _ ->
          "The node is still fetching records, so it doesn't know your key. Ask again later.";
    };
  }

  private static String of(ApiException refusal) {
    return switch (refusal.code()) {
      case "not_member" -> NOT_MEMBER;
      case "not_invited" -> ApiException.isWaiting(refusal) ? WAITING : NOT_INVITED;
      case "quota_exceeded" ->
          "Your storage is full. Short texts still work. Ask an admin of the network for more space.";
      case "disk_low" ->
          "The node's disk is almost full. Short texts still work. Tell its operator.";
      case "node_removed" ->
          "This node was removed from the network. Use another one, with --node.";
      case "not_admin" -> "Only admins can do that.";
      case "group_busy" -> "This change is taking longer than usual. Check the group in a moment.";
      case "group_frozen" ->
          "This node can't update this group any more. Start a new group, or tell the node's operator.";
      case "rate_limited", "overloaded" ->
          refusal.isDailyLimit()
              ? "You have done that too often today. Try again tomorrow."
              : "The node is busy. Try again in a few seconds.";
      case "unavailable", "store_timeout" -> "The node has a problem right now. Try again later.";
      default -> message(refusal);
    };
  }

  private static String message(Throwable failure) {
    String text = failure.getMessage();
    return text == null ? failure.getClass().getSimpleName() : text;
  }
}
