package dev.parley.node.roster;

import dev.parley.node.bus.Refusal;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Talks to the [MembershipVerticle], which in a cluster may be in another process.
public final class MembershipClient {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipClient.class);

  private static final long ASK_EVERY_MS = 500;
  private static final long TIMEOUT_MS = 2_000;

  private final LocalNode node;

  public MembershipClient(LocalNode node) {
    this.node = node;
  }

  static String query(LocalNode node) {
    return node.addresses().prefix() + "membership";
  }

  static String joins(LocalNode node) {
    return node.addresses().prefix() + "joins";
  }

  /// Waits for the access mode from the cluster's store process. Fails if this process's settings
  /// conflict with it.
  public Future<NodeMembership> await(MembershipOptions options, AccessPolicy exposure) {
    return ask()
        .recover(_ -> {
          LOG.info("waiting for the process with the role store, which decides the access mode");
          return askUntil(_ -> true);
        })
        .map(membership -> {
          exposure.requireFit(options, membership.access());
          return membership;
        });
  }

  /// Completes when the store has restarted with another access or network.
  public Future<NodeMembership> changed(NodeMembership known) {
    return askUntil(
        now -> now.access() != known.access() || !Objects.equals(now.network(), known.network()));
  }

  private Future<NodeMembership> askUntil(Predicate<NodeMembership> wanted) {
    Promise<NodeMembership> found = Promise.promise();
    long timer =
        node.vertx()
            .setPeriodic(
                ASK_EVERY_MS,
                _ ->
                    ask()
                        .onSuccess(answer -> {
                          if (wanted.test(answer)) {
                            found.tryComplete(answer);
                          }
                        }));
    return found.future().andThen(_ -> node.vertx().cancelTimer(timer));
  }

  private Future<NodeMembership> ask() {
    return node.vertx()
        .eventBus()
        .<JsonObject>request(query(node), null, new DeliveryOptions().setSendTimeout(TIMEOUT_MS))
        .map(answer -> NodeMembership.fromJson(answer.body()));
  }

  /// Reports a join. Completes once a user who was invited as an admin has been appointed.
  public Future<Void> joined() {
    return node.vertx()
        .eventBus()
        .request(joins(node), null)
        .<Void>mapEmpty()
        .recover(_ ->
            Future.failedFuture(
                Refusal.UNAVAILABLE.toException("the node could not finish the join")));
  }
}
