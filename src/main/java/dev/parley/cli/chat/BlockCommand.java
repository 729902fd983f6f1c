package dev.parley.cli.chat;

import dev.parley.client.chat.BlockList;
import dev.parley.protocol.Address;
import dev.parley.shell.Argument;
import dev.parley.shell.Command;
import io.vertx.core.json.JsonObject;

/** {@code parley chat block}: blocks a user, or lists the blocked ones. */
final class BlockCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<Address> user =
      parameter("ADDRESS", Address.class, "Leave it out to list the blocked users.").optional();

  BlockCommand(ChatCommand chat) {
    super(
        "Hide what somebody writes, and new groups to which they add you.",
        "It holds on this device and needs no node. They don't learn of it.");
    this.chat = chat;
  }

  @Override
  public void run() {
    BlockList blocked = chat.storage().blocked();
    if (user.get() != null) {
      blocked.add(user.get());
      return;
    }
    for (Address one : blocked.users()) {
      out().println(chat.json() ? new JsonObject().put("address", one.toString()).encode() : one);
    }
    out().flush();
  }
}
