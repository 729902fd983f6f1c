package dev.parley.cli.network;

import static java.util.Objects.requireNonNullElse;

import dev.parley.base.MalformedException;
import dev.parley.base.Sizes;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.network.Network;
import dev.parley.protocol.records.NetworkSettings;
import org.jspecify.annotations.Nullable;

/// `parley network set`: changes the name and the settings of the network.
final class SetCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<@Nullable String> name =
      option("--name", "NAME", String.class, "The network's name.");
  private final Argument<@Nullable Long> messageDays =
      option("--message-days", "DAYS", Long.class, "How long nodes keep messages; 0 is for ever.")
          .parsedBy(SetCommand::days);
  private final Argument<@Nullable Long> fileDays =
      option(
              "--file-days",
              "DAYS",
              Long.class,
              "How long nodes keep files; 0 is as long as messages.")
          .parsedBy(SetCommand::days);
  private final Argument<@Nullable Long> quota =
      option(
              "--quota",
              "SIZE",
              Long.class,
              "How much each person may store, such as 2GB; 0 is no limit.")
          .parsedBy(Sizes::parse);
  private final Argument<@Nullable Long> largestFile =
      option("--largest-file", "SIZE", Long.class, "The largest file, such as 50MB; 0 is no limit.")
          .parsedBy(Sizes::parse);

  SetCommand(NetworkCommand parent) {
    super("Change the name or settings for all nodes, and show them.");
    this.parent = parent;
  }

  private static long days(String text) {
    if (!text.matches("\\d{1,6}")) {
      throw new MalformedException("write a number of days");
    }
    return Long.parseLong(text);
  }

  @Override
  public void run() {
    parent.run(this, this::set);
  }

  private void set(Session session) {
    NetworkSettings before = session.network().settings();
    NetworkSettings wanted =
        new NetworkSettings(
            requireNonNullElse(messageDays.get(), before.messageDays()),
            requireNonNullElse(fileDays.get(), before.fileDays()),
            requireNonNullElse(quota.get(), before.quota()),
            requireNonNullElse(largestFile.get(), before.largestFile()));
    if (name.get() != null) {
      session.link().await(session.admin().rename(name.get()));
    }
    if (!wanted.equals(before)) {
      session.link().await(session.admin().configure(wanted));
    }
    Network now = session.link().await(session.admin().get());
    session.print(
        String.join(System.lineSeparator(), NetworkFormat.settings(now)), NetworkFormat.json(now));
  }
}
