package dev.parley.cli.network;

import static java.util.Objects.requireNonNull;

import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.network.NetworkMember;
import dev.parley.client.network.NetworkNode;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds the people and nodes of a network by name. Anybody can choose any name, so it must be
/// unique.
final class People {

  private static final String NODE = "node";

  private record Person(Address address, String name, String standing) {}

  private final Session session;

  /// All people and nodes, loaded lazily at the first lookup by name.
  private @Nullable List<Person> all;

  People(Session session) {
    this.session = session;
  }

  /// Looks up names only among those who wait for approval.
  static People waiting(Session session) {
    People people = new People(session);
    people.all =
        people.all().stream()
            .filter(one -> session.network().waiting().contains(one.address()))
            .toList();
    return people;
  }

  /// Finds what the user typed: a name, or anything that [Target] reads.
  Target target(String text) {
    return Target.isName(text) ? named(text) : Target.parse(text);
  }

  Address resolve(String text) {
    return target(text).address();
  }

  private Target named(String text) {
    List<Person> found = all().stream().filter(person -> matches(person.name(), text)).toList();
    if (found.isEmpty()) {
      throw new Failure(
          "nobody is named " + Printable.quoted(text) + ": see `parley network members`");
    }
    found.forEach(person -> session.command().err().println(line(person)));
    if (found.size() > 1) {
      throw new Failure(found.size() + " people have this name: give the address of one of them");
    }
    return new Target(found.getFirst().address(), found.getFirst().standing().equals(NODE));
  }

  /// Compares the names as they are shown, with or without the quotes.
  private static boolean matches(String name, String text) {
    String shown = Printable.quoted(name);
    return !name.isEmpty()
        && (shown.equalsIgnoreCase(text) || shown.equalsIgnoreCase(Printable.quoted(text)));
  }

  private static String line(Person person) {
    return LinkFormat.user(person.address(), person.name()) + "  " + person.standing();
  }

  /// Returns all candidates, including former members, so that a removed person's name does not
  /// silently select a namesake.
  private List<Person> all() {
    if (all == null) {
      all = new ArrayList<>();
      for (NetworkMember one : session.link().await(session.admin().colleagues())) {
        String standing = one.role() + " since " + TimeText.date(one.since());
        all.add(new Person(one.address(), one.name(), standing));
      }
      session
          .link()
          .await(session.admin().names(session.network().waiting()))
          .forEach((address, name) -> all.add(new Person(address, name, "waits for approval")));
      for (NetworkNode node : session.network().nodes()) {
        all.add(
            new Person(
                requireNonNull(node.address()), Objects.requireNonNullElse(node.name(), ""), NODE));
      }
      if (session.network().isAdmin()) {
        Map<Address, String> former = session.link().await(session.admin().formerNames());
        former.forEach((address, name) -> all.add(new Person(address, name, "former member")));
      }
    }
    return all;
  }
}
