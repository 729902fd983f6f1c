package dev.parley.cli.chat;

import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.crypto.Mnemonic;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;

/// `parley chat keys`: the user's keys for encrypted messages.
final class ChatKeysCommand extends Command implements Callable<Integer> {

  private static final String YES = "Don't ask.";

  private final ChatCommand chat;

  ChatKeysCommand(ChatCommand chat) {
    super("Show your keys for encrypted messages, bring them to another device, or replace them.");
    this.chat = chat;
    subcommand("enter", Enter::new);
    subcommand("publish", Publish::new);
    subcommand("reset", Reset::new);
  }

  /// Shows the key status when no subcommand is given.
  @Override
  public Integer call() {
    try (BlockingClient link = chat.open()) {
      print(link.await(link.encrypted().keys().check()));
    }
    return 0;
  }

  private final class Enter extends Command implements Runnable {

    Enter() {
      super("Read your newest twelve words from standard input: the second set, if you have one.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        String line = terminal().readLine();
        Mnemonic words = Mnemonic.parse(line == null ? "" : line);
        print(link.await(link.encrypted().keys().importMnemonic(words)));
      }
    }
  }

  private final class Publish extends Command implements Runnable {

    Publish() {
      super(
          "Publish this device's keys, or the first ones. Use it if the node has no key of yours,",
          "and you are sure that none of your other devices has different keys.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        print(link.await(link.encrypted().keys().publish(ChatKeysCommand.this::show)));
      }
    }
  }

  private final class Reset extends Command implements Runnable {

    private final Argument<Boolean> yes = flag("--yes", YES);

    Reset() {
      super(
          "Replace your keys by new ones, if you have lost them. It is no remedy for a theft.",
          "It prints a second set of twelve words, which your other devices need.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        OwnKeys keys = link.encrypted().keys();
        if (!yes.get()) {
          chat.confirm(
              "If a device or your words were stolen, only a new address helps. Replace the keys"
                  + " for encrypted messages on all your devices?");
        }
        print(link.await(keys.reset(ChatKeysCommand.this::show)));
        link.sync();
      }
    }
  }

  private void show(Mnemonic second) {
    String words = second.words();
    chat.print(new JsonObject().put("words", words), words);
    err()
        .println(
            "Write down this second set of words: it opens your new messages, and is never shown again."
                + " Keep your first words or your key file too.");
  }

  private void print(KeyStatus status) {
    chat.print(EncryptionFormat.json(status), Notices.of(status));
  }
}
