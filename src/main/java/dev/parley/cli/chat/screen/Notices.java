package dev.parley.cli.chat.screen;

import dev.parley.client.ApiException;
import dev.parley.client.UnreachableException;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.protocol.Address;

/** The texts with which the interactive chats report what has happened. */
public final class Notices {

  public static final String NOBODY_BLOCKED = "You have blocked nobody.";

  static final String NOT_INVITED = "You are not in this private network. Ask one of its admins.";

  private Notices() {}

  public static String blocked(Address user) {
    return "Blocked. They don't learn of it. To undo it: /unblock " + user;
  }

  /** A one-line description of a failure. */
  static String of(Throwable failure) {
    if (failure instanceof UnreachableException) {
      return "No connection. Try again later.";
    }
    if (failure instanceof MissingKeysException missing) {
      return of(missing.status());
    }
    return failure instanceof ApiException refusal ? of(refusal) : message(failure);
  }

  /** Advice for when this device lacks the user's keys; empty if it has them. */
  static String of(KeyStatus status) {
    if (status instanceof KeyStatus.Elsewhere) {
      return "Your keys for encrypted messages are on another device. Give your newest twelve"
          + " words to `parley chat keys enter`.";
    } else if (status instanceof KeyStatus.Unpublished) {
      return "You have no keys for encrypted messages. If no other device of yours has any, type"
          + " `parley chat keys publish`.";
    }
    return status instanceof KeyStatus.Ready
        ? ""
        : "The node is still fetching messages. Some may be missing.";
  }

  private static String of(ApiException refusal) {
    return switch (refusal.code()) {
      case "not_member" -> "You are no longer in this group.";
      case "not_invited" -> NOT_INVITED;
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
      case "rate_limited", "overloaded" -> "The node is busy. Try again in a few seconds.";
      case "unavailable", "store_timeout" -> "The node has a problem right now. Try again later.";
      default -> message(refusal);
    };
  }

  private static String message(Throwable failure) {
    String text = failure.getMessage();
    return text == null ? failure.getClass().getSimpleName() : text;
  }
}
