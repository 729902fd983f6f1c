package dev.parley.cli.chat;

import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.content.Homoglyphs;
import dev.parley.client.content.IdentityBlob;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.Identity;
import java.util.List;
import java.util.Optional;

/// Finds out whether another member of a private network has a name, or one that looks the same.
final class TakenNames {
  static final String MESSAGE = "Another member has this name, or one that looks the same.";

  private TakenNames() {}

  /// Checks the new name of a member. The user's current name is never taken.
  static boolean isTaken(BlockingClient node, String name) {
    if (name.isBlank() || !isMember(node)) {
      return false;
    }
    String skeleton = Homoglyphs.skeleton(name);
    List<Address> people = node.await(node.chat().network().people());
    List<Address> holders =
        node.await(node.client().identities(people)).values().stream()
            .filter(identity ->
                IdentityBlob.parse(identity.blob())
                    .flatMap(IdentityBlob::name)
                    .map(Homoglyphs::skeleton)
                    .filter(skeleton::equals)
                    .isPresent())
            .map(Identity::author)
            .toList();
    return !holders.isEmpty() && !holders.contains(node.client().address());
  }

  /// Checks the name of a user who follows a link. An invalid link is left for the join to report.
  static boolean isTaken(BlockingClient node, String name, JoinLink link) {
    // The node's search also finds the own name of a user who is a member already.
    return node.await(node.chat().links().isNameTaken(link, name).otherwise(false))
        && (!isMember(node) || isTaken(node, name));
  }

  private static boolean isMember(BlockingClient node) {
    return node.await(node.chat().network().find().map(Optional::isPresent).otherwise(false));
  }
}
