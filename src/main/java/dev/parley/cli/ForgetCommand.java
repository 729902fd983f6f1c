package dev.parley.cli;

import dev.parley.client.Recipient;
import dev.parley.client.history.LocalHistory;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat forget}: deletes the local history. */
@Command(
    name = "forget",
    description = {
      "Delete what this device has kept of a chat, or of all chats.",
      "Nodes and other users keep their copies. Reading a chat again stores it again."
    })
final class ForgetCommand implements Runnable {

  /** Either one chat or all chats. */
  static final class What {

    @Parameters(paramLabel = ChatCommand.RECIPIENT)
    private Recipient with;

    @Option(names = "--all", description = "All chats.")
    private boolean all;
  }

  @ParentCommand private ChatCommand chat;

  @ArgGroup(multiplicity = "1")
  private What what;

  @Override
  public void run() {
    LocalHistory history = chat.history();
    if (what.all) {
      history.forgetAll();
    } else {
      history.forget(what.with);
    }
  }
}
