package dev.parley.cli.chat;

import dev.parley.client.Recipient;
import dev.parley.client.e2ee.KeyOffer;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.crypto.Mnemonic;
import dev.parley.protocol.Address;
import dev.parley.shell.Argument;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Command;
import dev.parley.shell.Failure;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;

/** {@code parley chat keys}: the user's keys for encrypted messages. */
final class ChatKeysCommand extends Command implements Callable<Integer> {

  private static final String YES = "Don't ask.";

  private final ChatCommand chat;

  ChatKeysCommand(ChatCommand chat) {
    super("Show your keys for encrypted messages, bring them to another device, or replace them.");
    this.chat = chat;
    subcommand("ask", Ask::new);
    subcommand("enter", Enter::new);
    subcommand("give", Give::new);
    subcommand("publish", Publish::new);
    subcommand("reset", Reset::new);
  }

  /** Shows the status. */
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
        print(link.await(link.encrypted().keys().enterWords(words)));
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
          "Replace your keys by new ones: after a device was lost or stolen, or if you lost them.",
          "It prints a second set of twelve words, which your other devices need.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        OwnKeys keys = link.encrypted().keys();
        if (!yes.get()) {
          chat.confirm(
              "If your signing key was stolen, only a new address helps. Replace the keys"
                  + " for encrypted messages on all your devices?");
        }
        print(link.await(keys.reset(ChatKeysCommand.this::show)));
        link.sync();
      }
    }
  }

  private final class Ask extends Command implements Runnable {

    private final Argument<Recipient> of = parameter(ChatCommand.RECIPIENT, Recipient.class);
    private final Argument<Address> member =
        parameter("ADDRESS", Address.class, "The group member to ask.").optional();

    Ask() {
      super(
          "Ask for the keys of the messages in a chat that can't be decrypted on this device.",
          "The other person decides whether you get them.");
    }

    @Override
    public void run() {
      Address whom = personIn(of.get(), member.get());
      try (BlockingClient link = chat.open()) {
        int messages = link.await(link.encrypted().askForKeys(of.get(), whom));
        if (messages == 0) {
          throw new Failure("there is no message that can't be decrypted");
        }
        out().println("asked for the keys of " + messages + " messages");
        out().flush();
      }
    }
  }

  private final class Give extends Command implements Runnable {

    private final Argument<Recipient> of = parameter(ChatCommand.RECIPIENT, Recipient.class);
    private final Argument<Address> receiver =
        parameter("ADDRESS", Address.class, "The receiver, in a group.").optional();
    private final Argument<Boolean> yes = flag("--yes", YES);

    Give() {
      super(
          "Give the keys of a chat's old messages to somebody who lost them or is new in a group.",
          "That person can then read all the old messages that you can read.");
    }

    @Override
    public void run() {
      Address to = personIn(of.get(), receiver.get());
      try (BlockingClient link = chat.open()) {
        KeyOffer offer = link.await(link.encrypted().offerKeys(of.get(), to));
        if (offer.isEmpty()) {
          throw new Failure("there is no encrypted message that you can read");
        }
        if (!yes.get()) {
          chat.confirm(
              "Let "
                  + to
                  + " read "
                  + offer.messages()
                  + " messages here, since "
                  + ChatFormat.date(offer.since())
                  + "?");
        }
        link.await(link.encrypted().send(offer));
      }
    }
  }

  private static Address personIn(Recipient chat, Address named) {
    if (named == null && chat instanceof Recipient.Group) {
      throw new Failure("add the full address of a member; `parley chat group members` lists them");
    }
    return named == null ? ((Recipient.Peer) chat).address() : named;
  }

  private void show(Mnemonic second) {
    String words = second.words();
    out().println(chat.json() ? new JsonObject().put("words", words).encode() : words);
    out().flush();
    err()
        .println(
            "Write down this second set of words: it opens your new messages, and is never shown again."
                + " Keep your first words or your key file too.");
    err().flush();
  }

  private void print(KeyStatus status) {
    out()
        .println(
            chat.json() ? EncryptionFormat.json(status).encode() : EncryptionFormat.of(status));
    out().flush();
  }
}
