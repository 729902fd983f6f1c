package dev.parley.cli;

import dev.parley.client.Recipient;
import dev.parley.client.e2ee.KeyOffer;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.crypto.Mnemonic;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code parley chat keys}: the user's keys for encrypted messages. */
@Command(
    name = "keys",
    description =
        "Show your keys for encrypted messages, bring them to another device, or replace them.")
final class ChatKeysCommand implements Callable<Integer> {

  private static final String YES = "Don't ask.";

  @ParentCommand private ChatCommand chat;
  @Spec private CommandSpec spec;

  /** Shows the status. */
  @Override
  public Integer call() {
    try (BlockingClient link = chat.open()) {
      print(link.await(link.encrypted().keys().check()));
    }
    return 0;
  }

  @Command(
      description = {
        "Show 24 words with which another device of yours reads and writes the same messages.",
        "Whoever knows them reads everything that was and will be written to you."
      })
  void words() {
    try (BlockingClient link = chat.open()) {
      String words = link.await(link.encrypted().keys().words()).words();
      chat.out().println(chat.json() ? new JsonObject().put("words", words).encode() : words);
      chat.out().flush();
    }
  }

  @Command(description = "Read the 24 words of another device from standard input.")
  void enter() {
    try (BlockingClient link = chat.open()) {
      String line = Main.terminal(spec).readLine();
      Mnemonic words = Mnemonic.parse(line == null ? "" : line);
      print(link.await(link.encrypted().keys().enterWords(words)));
    }
  }

  @Command(
      description = {
        "Publish this device's keys, or the first ones. Use it if the node has no key of yours,",
        "and you are sure that none of your other devices has different keys."
      })
  void publish() {
    try (BlockingClient link = chat.open()) {
      print(link.await(link.encrypted().keys().publish()));
    }
  }

  @Command(
      description = {
        "Replace your keys by new ones: after a device was lost or stolen, or if you lost them.",
        "Your other devices need the new words. Reading old messages needs the old keys."
      })
  void reset(@Option(names = "--yes", description = YES) boolean yes) {
    try (BlockingClient link = chat.open()) {
      OwnKeys keys = link.encrypted().keys();
      if (!yes) {
        chat.confirm(
            "If your signing key was stolen, only a new address helps. Replace the keys"
                + " for encrypted messages on all your devices?");
      }
      print(link.await(keys.reset()));
    }
  }

  @Command(
      description = {
        "Ask for the keys of the messages in a chat that can't be decrypted on this device.",
        "The other person decides whether you get them."
      })
  void ask(
      @Parameters(paramLabel = ChatCommand.RECIPIENT) Recipient of,
      @Parameters(paramLabel = "ADDRESS", arity = "0..1", description = "The group member to ask.")
          Address member) {
    Address whom = personIn(of, member);
    try (BlockingClient link = chat.open()) {
      int messages = link.await(link.encrypted().askForKeys(of, whom));
      if (messages == 0) {
        throw new Failure("there is no message that can't be decrypted");
      }
      chat.out().println("asked for the keys of " + messages + " messages");
      chat.out().flush();
    }
  }

  private static Address personIn(Recipient chat, Address named) {
    if (named == null && chat instanceof Recipient.Group) {
      throw new Failure("name somebody in the group");
    }
    return named == null ? ((Recipient.Peer) chat).address() : named;
  }

  @Command(
      description = {
        "Give the keys of a chat's old messages to somebody who lost them or is new in a group.",
        "That person can then read all the old messages that you can read."
      })
  void give(
      @Parameters(paramLabel = ChatCommand.RECIPIENT) Recipient of,
      @Parameters(paramLabel = "ADDRESS", arity = "0..1", description = "The receiver, in a group.")
          Address receiver,
      @Option(names = "--yes", description = YES) boolean yes) {
    Address to = personIn(of, receiver);
    try (BlockingClient link = chat.open()) {
      KeyOffer offer = link.await(link.encrypted().offerKeys(of, to));
      if (offer.isEmpty()) {
        throw new Failure("there is no encrypted message that you can read");
      }
      if (!yes) {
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

  private void print(KeyStatus status) {
    chat.out()
        .println(
            chat.json() ? EncryptionFormat.json(status).encode() : EncryptionFormat.of(status));
    chat.out().flush();
  }
}
