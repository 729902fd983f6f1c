package dev.parley.node.network;

import dev.parley.client.Change;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs an op with the root key after an admin has left or stepped down. Until a senior admin does
 * that, the former admin could still sign ops that count, with the help of a node. For use on one
 * context only.
 */
final class DepartedAdmins {
  private static final Logger LOG = LoggerFactory.getLogger(DepartedAdmins.class);

  private final ThisNode node;
  private final Hash network;
  private final ReaderClient reader;

  /** The adds that the last op was for. If they still have no end, another would not help. */
  private List<Hash> confirmed = List.of();

  private boolean isRunning;
  private boolean runsAgain;

  DepartedAdmins(ThisNode node, Hash network) {
    this.node = node;
    this.network = network;
    reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  /** Does nothing without the root key. */
  void check() {
    runsAgain = isRunning;
    if (isRunning) {
      return;
    }
    isRunning = true;
    reader
        .rosterOps(new RosterQuery.AddsOfDepartedAdmins())
        .compose(adds -> confirmed.containsAll(adds) ? Future.succeededFuture() : end(adds))
        .onFailure(e -> LOG.warn("cannot end the power of a former admin: {}", e.getMessage()))
        .onComplete(
            done -> {
              isRunning = false;
              if (runsAgain) {
                check();
              }
            });
  }

  private Future<Void> end(List<Hash> adds) {
    return OpWriter.ofRoot(node, network)
        .compose(
            root ->
                root == null
                    ? Future.succeededFuture()
                    : root.make(Change.configure(Terms.NONE)).onSuccess(done -> confirmed = adds));
  }
}
