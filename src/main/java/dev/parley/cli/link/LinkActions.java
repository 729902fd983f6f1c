package dev.parley.cli.link;

import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NewLink;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Prints, lists and revokes links for a command.
///
/// @param json whether to print JSON
/// @param yes whether the user has agreed in advance to all questions
public record LinkActions(Command command, ParleyClientImpl client, boolean json, boolean yes) {

  /// Prints only the link to standard output, for scripts. The explanation goes to standard error.
  public void print(NewLink made) {
    command.out().println(json ? LinkFormat.json(made).encode() : made.link().url());
    command.out().flush();
    if (!json) {
      command.err().println(LinkFormat.limits(made));
    }
  }

  public void list(Hash chat) {
    LinkClient links = LinkClient.of(client);
    List<Link> listed = Await.await(links.list(chat));
    Map<Address, JoinLink> own = Await.await(links.recover(listed));
    Map<Address, String> names = json ? Map.of() : names(listed);
    for (Link link : listed) {
      if (json) {
        command.out().println(Printable.json(LinkFormat.json(link, own.get(link.address()))));
      } else {
        LinkFormat.lines(link, own.get(link.address()), names).forEach(command.out()::println);
      }
    }
    command.out().flush();
    if (listed.isEmpty() && !json) {
      command.err().println("There are no links.");
    }
  }

  private Map<Address, String> names(List<Link> links) {
    List<Address> users =
        links.stream()
            .flatMap(link -> Stream.concat(Stream.of(link.maker()), link.joined().stream()))
            .toList();
    return Await.await(NetworkClient.of(client).names(users));
  }

  /// Parses a link's address, given either that address or the whole link.
  public static Address address(String text) {
    return text.contains("#") ? JoinLink.parse(text).key().address() : Address.parse(text);
  }

  public Optional<Link> find(Hash chat, Address address) {
    return Await.await(LinkClient.of(client).list(chat)).stream()
        .filter(link -> link.address().equals(address))
        .findFirst();
  }

  public void revoke(Hash chat, Address address, boolean removeInvitees) {
    revoke(
        find(chat, address)
            .orElseThrow(
                () -> new Failure(address + " is not among the links that you can revoke here")),
        removeInvitees);
  }

  public void revoke(Link link, boolean removeInvitees) {
    if (removeInvitees) {
      if (!yes && link.used() > 0) {
        command.confirm("Remove all who came by this link (" + link.used() + ")?");
      }
      confirmingJoins(allowed -> LinkClient.of(allowed).removeInvitees(link));
    } else {
      confirmingJoins(allowed -> LinkClient.of(allowed).revoke(link));
    }
    printRevoked(link);
  }

  public void printRevoked(Link link) {
    command.out().println(json ? LinkFormat.revoked(link).encode() : "revoked " + link.address());
    command.out().flush();
  }

  /// Sends a change, asking the user first if it would confirm very many joins.
  public <T> T confirmingJoins(Function<ParleyClientImpl, Future<T>> change) {
    try {
      return Await.await(change.apply(client));
    } catch (ManyJoinsException many) {
      if (!yes) {
        command.err().println("Stopped, because " + many.getMessage() + '.');
        command.confirm("Keep all who joined? To remove them instead, answer no and see --help.");
      }
      return Await.await(change.apply(client.allowingManyJoins()));
    }
  }
}
