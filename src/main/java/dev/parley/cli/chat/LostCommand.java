package dev.parley.cli.chat;

import dev.parley.cli.key.NextKeyFile;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ClientOptions;
import dev.parley.client.chat.KeyChangeClient;
import dev.parley.client.chat.LockedOut;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.util.concurrent.Callable;

/** {@code parley chat lost}: locks the key of a lost device out, and goes on with a new key. */
final class LostCommand extends Command implements Callable<Void> {
  private final ChatCommand chat;

  private final Argument<String> link =
      option(
          "--link",
          "LINK",
          String.class,
          "The link of an admin who has replaced your key. `-` reads it from standard input.");
  private final Argument<Boolean> light =
      flag("--light", "Use less memory and CPU to check the new passphrase.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  LostCommand(ChatCommand chat) {
    super(
        "Lock a lost or stolen device out of your private network, and go on with a new key.",
        "It prints the new address and twelve new recovery words. If it is interrupted, run it again.");
    this.chat = chat;
  }

  @Override
  public Void call() throws IOException {
    NextKeyFile next = new NextKeyFile(chat.keyFile());
    if (!next.isDone()) {
      lockOut(next, link.get() == null ? null : JoinLink.parse(textOrInput(link.get())));
    }
    next.moveInPlace();
    err()
        .println(
            "The old key is locked out. Your key file has the new one: give your other devices the new words.");
    return null;
  }

  private void lockOut(NextKeyFile next, JoinLink by) throws IOException {
    try (BlockingClient old = by == null ? chat.open() : chat.open(by.node())) {
      UserKeyFile file = next.exists() ? resume(next) : begin(next, old, by);
      SigningKey key = file.account().key();
      ChatStorage storage = file.account().storage();
      KeyChangeClient changes = old.chat().keyChanges();
      LockedOut left =
          old.await(by == null ? changes.lockOut(key, storage) : changes.lockOut(key, storage, by));

      try (BlockingClient now =
          BlockingClient.blocking(ClientOptions.of(old.client().urls(), key), storage)) {
        chat.joinDue(now);
      }
      advise(left, old.client().address());
      next.markDone(old.client().address());
    }
  }

  private UserKeyFile resume(NextKeyFile next) {
    err().println("Going on with the new key whose words you were shown.");
    return next.keyFile();
  }

  private UserKeyFile begin(NextKeyFile next, BlockingClient old, JoinLink by) throws IOException {
    if (by != null) {
      old.await(old.chat().links().look(by));
    } else if (!old.isPrivate()) {
      throw new Failure(
          "only a private network can lock a key out: make a new key, and tell your contacts");
    }
    if (by == null && !yes.get()) {
      confirm(
          "This locks out all your devices for good, and gives this one a new key. Closed groups in which you are no admin must add you again. Do that?");
    }
    return next.create(
        light.get(),
        words -> {
          out().println(words.key(0).address());
          out().println(words.words());
          err()
              .println(
                  "Write these new words down and keep them secret: they are never shown again.");
        });
  }

  private void advise(LockedOut left, Address old) {
    if (!left.waiting().isEmpty()) {
      err()
          .println(
              "The admins of these groups can add your new key, with `parley chat group replace "
                  + old
                  + "`:");
      left.waiting().forEach((id, title) -> err().println(id + "  " + Printable.quoted(title)));
    }
    if (!left.created().isEmpty()) {
      err()
          .println(
              "The old key created these groups, and a dishonest node could let it back in. To replace them:");
      left.created().forEach(id -> err().println("parley chat group renew " + id));
    }
    if (!left.invited().isEmpty()) {
      err()
          .println(
              "These people came in through the old key. Tell an admin if you did not invite one of them:");
      left.invited().forEach(err()::println);
    }
  }
}
