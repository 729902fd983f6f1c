package dev.parley.node.roster;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds the users of an application to the roster, with the root key. Confined to one Vert.x
 * context.
 */
final class Admissions {

  private final LocalNode node;
  private final @Nullable Hash network;
  private final ReaderClient reader;
  private Future<Void> last = Future.succeededFuture();

  Admissions(LocalNode node, @Nullable Hash network) {
    this.node = node;
    this.network = network;
    this.reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  /** Adds a user to the roster. Calls are serialized, so that two for one user create one op. */
  Future<Void> admit(Address user) {
    last =
        last.transform(earlier -> reader.rosterStatuses(List.of(user)))
            .compose(found -> addUnlessIn(user, found.get(0)));
    return last;
  }

  /** Adds a user who is not yet in the roster. A second add would demote an admin. */
  private Future<Void> addUnlessIn(Address user, RosterStatus rosterStatus) {
    if (rosterStatus.isPerson()) {
      return Future.succeededFuture();
    }
    if (rosterStatus == RosterStatus.NODE) {
      throw new IllegalArgumentException(user + " is a node of the network, not a user");
    }
    return OpWriter.ofRoot(node, network)
        .compose(root -> {
          if (root == null) {
            throw new IllegalStateException(
                "this node cannot admit a user without " + RootKeyFile.in(node.data()));
          }
          return root.add(user, Role.MEMBER, Terms.NONE);
        });
  }
}
