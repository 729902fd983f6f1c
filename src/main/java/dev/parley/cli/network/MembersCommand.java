package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.network.NetworkMember;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Locale;

/// `parley network members`: lists the people of the network.
final class MembersCommand extends Command implements Runnable {

  private final NetworkCommand parent;

  MembersCommand(NetworkCommand parent) {
    super("List the people: roles, since when, who invited them, and names. The newest are last.");
    this.parent = parent;
  }

  @Override
  public void run() {
    parent.run(this, MembersCommand::list);
  }

  private static void list(Session session) {
    session.link().await(session.admin().colleagues()).stream()
        .sorted(Comparator.comparingLong(NetworkMember::since))
        .forEach(person -> session.print(text(person), json(person)));
  }

  private static String text(NetworkMember person) {
    return String.format(
        Locale.ROOT,
        "%s  %-6s  since %s%s%s",
        person.address(),
        person.role(),
        TimeText.date(person.since()),
        person.invitedBy() == null ? "" : " by " + person.invitedBy(),
        person.name().isEmpty() ? "" : "  " + Printable.quoted(person.name()));
  }

  private static JsonObject json(NetworkMember person) {
    return new JsonObject()
        .put("address", person.address().toString())
        .put("name", person.name())
        .put("role", person.role().toString())
        .put("joined", person.since())
        .put("invited_by", person.invitedBy() == null ? null : person.invitedBy().toString());
  }
}
