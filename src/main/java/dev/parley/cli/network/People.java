package dev.parley.cli.network;

import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.client.network.Colleague;
import dev.parley.protocol.Address;
import dev.parley.shell.Failure;
import dev.parley.shell.Printable;
import dev.parley.shell.TimeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the people of a network by name. Anybody can choose any name, so it must be unique. */
final class People {

  private record Person(Address address, String name, String standing) {}

  private final Session session;

  /** Null until a name is looked up. */
  private List<Person> all;

  People(Session session) {
    this.session = session;
  }

  /** The address for what the user typed: a name, or anything that {@link Target} reads. */
  Address resolve(String text) {
    if (!Target.isName(text)) {
      return Target.parse(text).address();
    }
    List<Person> found = all().stream().filter(person -> matches(person.name(), text)).toList();
    if (found.isEmpty()) {
      throw new Failure(
          "nobody is named " + Printable.quoted(text) + ": see `parley network members`");
    }
    found.forEach(person -> session.command().err().println(line(person)));
    if (found.size() > 1) {
      throw new Failure(found.size() + " people have this name: give the address of one of them");
    }
    return found.get(0).address();
  }

  /** Compares the names as they are shown, with or without the quotes. */
  private static boolean matches(String name, String text) {
    String shown = Printable.quoted(name);
    return !name.isEmpty()
        && (shown.equalsIgnoreCase(text) || shown.equalsIgnoreCase(Printable.quoted(text)));
  }

  private static String line(Person person) {
    return LinkFormat.user(person.address(), person.name()) + "  " + person.standing();
  }

  /** With former members: else the name of a removed person could select a namesake. */
  private List<Person> all() {
    if (all == null) {
      all = new ArrayList<>();
      for (Colleague one : session.link().await(session.admin().colleagues())) {
        String standing = one.role() + " since " + TimeText.date(one.since());
        all.add(new Person(one.address(), one.name(), standing));
      }
      if (session.network().isAdmin()) {
        Map<Address, String> former = session.link().await(session.admin().formerNames());
        former.forEach((address, name) -> all.add(new Person(address, name, "former member")));
      }
    }
    return all;
  }
}
