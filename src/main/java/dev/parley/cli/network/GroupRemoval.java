package dev.parley.cli.network;

import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.network.OwnGroups;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Removes people from the closed groups that the user administers. A failure in one group does not
/// stop the others.
final class GroupRemoval {

  private final Session session;
  private final OwnGroups groups;
  private boolean hasFailed;

  GroupRemoval(Session session) {
    this.session = session;
    this.groups = new OwnGroups(session.link().client());
  }

  /// Removes the people from each group. Prints any failures, and returns false if there were some.
  boolean remove(Set<Address> people) {
    for (Conversation group :
        attempt(groups.closed(), "Cannot list your groups").orElse(List.of())) {
      String title = Printable.quoted(group.title());
      attempt(groups.removable(group.chat(), people), "Cannot list the members of " + title)
          .orElse(List.of())
          .forEach(person -> remove(person, group));
    }
    return !hasFailed;
  }

  private void remove(Address person, Conversation group) {
    String what = person + " from " + LinkFormat.name(group.kind(), group.title());
    JsonObject json =
        new JsonObject().put("removed", person.toString()).put("chat_id", group.chat().toHex());
    attempt(session.link().client().groups().remove(group.chat(), person), "Cannot remove " + what)
        .ifPresent(_ -> session.print("removed " + what, json));
  }

  private <T> Optional<T> attempt(Future<T> step, String problem) {
    Optional<T> result = session.orWarn(step, problem);
    hasFailed |= result.isEmpty();
    return result;
  }
}
