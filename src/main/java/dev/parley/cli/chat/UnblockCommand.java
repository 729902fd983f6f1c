package dev.parley.cli.chat;

import static dev.parley.cli.shell.Await.await;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.chat.NameResolver;

/// `parley chat unblock`: shows a blocked user's messages again.
final class UnblockCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> user = parameter("PERSON", String.class);

  UnblockCommand(ChatCommand chat) {
    super("Show again what somebody writes, also what they wrote while they were blocked.");
    this.chat = chat;
  }

  @Override
  public void run() {
    chat.share(client ->
        client.unblock(new NameResolver(client).user(user.get(), () -> await(client.blocked()))));
  }
}
