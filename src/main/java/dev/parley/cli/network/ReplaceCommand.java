package dev.parley.cli.network;

import dev.parley.cli.chat.text.TimerText;
import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.groups.Undo;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NetworkMember;
import dev.parley.client.network.NewLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// `parley network replace`: locks out somebody's key, and makes a link for their new one.
final class ReplaceCommand extends Command implements Runnable {
  private final NetworkCommand parent;

  private final Argument<String> who =
      parameter("WHO", String.class, "The person's name, or the address of the lost key.");
  private final Argument<@Nullable String> since =
      option(
          "--stolen-for",
          "TIME",
          String.class,
          "Also remove who has come in through the key within this time, such as 12h or 3d.");
  private final Argument<Boolean> undo =
      flag("--undo", "If the key is or was an admin, revert everything that it ever did as one.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  ReplaceCommand(NetworkCommand parent) {
    super(
        "Lock out a lost or stolen key and its successors, and print a link for its owner.",
        "Everybody is told that you have confirmed the key that joins by it: give it to nobody else.",
        "The new key of an admin becomes an admin. `parley chat join` and `parley bot` need --replace for the link.");
    this.parent = parent;
  }

  @Override
  public void run() {
    Duration stolenFor = since.get() == null ? null : TimerText.parse(since.get());
    parent.run(this, session -> run(session, new People(session).resolve(who.get()), stolenFor));
  }

  private void run(Session session, Address old, @Nullable Duration stolenFor) {
    if (!yes.get()) {
      confirm("Lock " + old + " out, with all keys that have followed it?");
    }
    if (undo.get()) {
      undo(session, old);
    }
    NewLink made =
        session.links(yes.get()).confirmingJoins(client -> NetworkClient.of(client).replace(old));
    parent.print(session, made);
    err()
        .println(
            old + " is locked out. Give the link only to its owner: it replaces that account.");
    err()
        .println(
            "If the old key joined by an invite link, that is revoked, unless it needs approval.");
    List<NetworkMember> invited = invited(session, old);
    long fromMs =
        stolenFor == null ? Long.MAX_VALUE : session.link().client().nowMs() - stolenFor.toMillis();
    for (NetworkMember one : invited) {
      if (one.since() >= fromMs) {
        session
            .links(yes.get())
            .confirmingJoins(client -> NetworkClient.of(client).removeAlone(one.address()));
      }
      String state = one.since() >= fromMs ? "removed: " : "still in, through the old key: ";
      err()
          .println(
              state
                  + LinkFormat.user(one.address(), one.name())
                  + "  since "
                  + TimeText.date(one.since()));
    }
    if (invited.stream().anyMatch(one -> one.since() < fromMs)) {
      err().println("If a thief has invited one of them: parley network remove ADDRESS");
    }
  }

  private void undo(Session session, Address admin) {
    GroupClientImpl groups = session.link().client().groups();
    Undo plan = session.link().await(groups.prepareUndo(session.network().id(), admin));
    Set<Address> users = new TreeSet<>(plan.before().users().keySet());
    users.addAll(plan.after().users().keySet());
    for (Address user : users) {
      Role after = plan.after().membership(user).role();
      if (plan.before().membership(user).role() != after) {
        err().println((after == null ? "goes: " : "will be " + after + ": ") + user);
      }
    }
    if (!yes.get()) {
      confirm("Do that?");
    }
    session.link().await(groups.send(plan));
  }

  private static List<NetworkMember> invited(Session session, Address old) {
    Set<Address> keys = Set.copyOf(session.link().await(session.admin().invitedBy(old)));
    return session.link().await(session.admin().colleagues()).stream()
        .filter(one -> keys.contains(one.address()))
        .sorted(Comparator.comparingLong(NetworkMember::since))
        .toList();
  }
}
