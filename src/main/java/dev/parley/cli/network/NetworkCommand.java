package dev.parley.cli.network;

import dev.parley.cli.link.LinkActions;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NewLink;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Consumer;

/// `parley network`: shows and changes a private network through one of its nodes.
public final class NetworkCommand extends Command {

  private final NetworkAccess access = new NetworkAccess(this);
  private final Argument<Boolean> json = jsonLinesFlag().inherited();

  /// A connection to a node, and the network that it is in.
  record Session(Command command, BlockingClient link, Network network, boolean json) {

    NetworkClient admin() {
      return NetworkClient.of(link.client());
    }

    LinkActions links(boolean yes) {
      return new LinkActions(command, link.client(), json, yes);
    }

    void print(String text, JsonObject object) {
      command.out().println(json ? Printable.json(object) : text);
    }

    /// Waits for an optional step. On failure, prints a warning and returns empty.
    <T> Optional<T> orWarn(Future<T> step, String problem) {
      return link.await(
          step.map(Optional::ofNullable)
              .otherwise(failure -> {
                String why = Printable.of(String.valueOf(failure.getMessage()));
                command.err().println(problem + ": " + why);
                return Optional.empty();
              }));
    }
  }

  public NetworkCommand() {
    super(
        "Manage the people, nodes and settings of a private network.",
        "On a node's machine it signs with the network's root key; elsewhere with your own key.");
    subcommand("invite", () -> new InviteCommand(this));
    subcommand("links", () -> new LinksCommand(this));
    subcommand("members", () -> new MembersCommand(this));
    subcommand("approve", () -> new ApproveCommand(this));
    subcommand("add", () -> new AddCommand(this));
    subcommand("remove", () -> new RemoveCommand(this));
    subcommand("replace", () -> new ReplaceCommand(this));
    subcommand("status", () -> new StatusCommand(this));
    subcommand("set", () -> new SetCommand(this));
    subcommand("purge", () -> new PurgeCommand(this));
    subcommand("undo", () -> new UndoCommand(this));
    subcommand("delete-account", () -> new DeleteAccountCommand(this));
  }

  void print(Session session, NewLink made) {
    session.links(false).print(made);
    if (made.forAdmin() && !access.usesKeyOfNode()) {
      session
          .command()
          .err()
          .println("When they have joined, appoint them: parley network add NAME --admin");
    }
  }

  /// Runs a subcommand. An admin then also revokes the links that have ended.
  void run(Command command, Consumer<Session> action) {
    runWithoutHousekeeping(command, action.andThen(NetworkCommand::runHousekeeping));
  }

  void runWithoutHousekeeping(Command command, Consumer<Session> action) {
    try (BlockingClient link = access.open()) {
      Network network = link.await(NetworkClient.of(link.client()).get());
      action.accept(new Session(command, link, network, json.get()));
    }
  }

  private static void runHousekeeping(Session session) {
    session.command().out().flush();
    if (session.network().isAdmin()) {
      session.orWarn(
          LinkClient.of(session.link().client()).runHousekeeping(session.network().id()),
          "Ended links were not revoked");
    }
  }
}
