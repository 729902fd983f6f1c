package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.RosterWatch;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.WriterClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs beside the store. It tells the node's other processes who may use the node, and does what
/// needs the root key or the node's own. [MembershipClient] talks to it.
public final class MembershipVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipVerticle.class);

  private final LocalNode node;
  private final NetworkFile file;
  private final SigningKey key;
  private final AdminLinks adminLinks;
  private final Admissions admissions;
  @LateInit private DepartedAdmins departedAdmins;
  @LateInit private volatile URI publicUrl;
  private @Nullable ListedGroupMaintenance maintenance;
  private @Nullable RosterWatch watch;

  public MembershipVerticle(LocalNode node, NetworkFile file, SigningKey key) {
    this.key = key;
    this.node = node;
    this.file = file;
    this.adminLinks = new AdminLinks(node, file);
    this.admissions = new Admissions(node, file.membership().network());
  }

  @Override
  public Future<?> start() {
    if (file.membership().isPrivate()) {
      departedAdmins = new DepartedAdmins(node, requireNonNull(file.membership().network()));
      maintenance = new ListedGroupMaintenance(node, file.membership().network(), key);
      watch = new RosterWatch(vertx, node.addresses(), this::rosterChanged);
      revokeLater(new EndedLinks(node, file.membership().network()));
    }
    return storeFounding()
        .onSuccess(_ -> appointAdmins())
        .compose(_ -> listen())
        .compose(_ -> maintenance == null ? Future.succeededFuture() : maintenance.start());
  }

  @Override
  public Future<?> stop() {
    return watch == null ? Future.succeededFuture() : watch.close();
  }

  private void rosterChanged(RosterSummary roster) {
    departedAdmins.check();
    requireNonNull(maintenance).rosterChanged(roster);
    appointAdmins();
  }

  /// Appoints invited admins. Never fails; the next roster change retries.
  private Future<Void> appointAdmins() {
    return adminLinks
        .check()
        .onFailure(e -> LOG.warn("cannot appoint a new admin: {}", e.getMessage()))
        .otherwiseEmpty();
  }

  private Future<?> listen() {
    return Future.all(
        vertx
            .eventBus()
            .consumer(MembershipClient.query(node), ask -> ask.reply(file.membership().toJson()))
            .completion(),
        vertx
            .eventBus()
            .consumer(MembershipClient.joins(node), join -> appointAdmins().onSuccess(join::reply))
            .completion());
  }

  /// Stores the network's initial ops. A failure is only logged, since a node with a full disk must
  /// still start.
  private Future<?> storeFounding() {
    List<MemberOp> ops = file.founding();
    WriterClient writer = new WriterClient(vertx, node.addresses(), Source.REPLICA, ops.size());
    return Future.all(ops.stream().map(op -> writer.submit(op, true).map(this::accepted)).toList())
        .onFailure(e -> LOG.warn("cannot store the first ops of the roster: {}", e.getMessage()))
        .otherwiseEmpty();
  }

  private Outcome accepted(Outcome outcome) {
    // An admin may have purged the first group.
    if (outcome.refusal() != null && outcome.refusal() != Refusal.PURGED) {
      throw new IllegalStateException("the store refused them; check the clock");
    }
    return outcome;
  }

  private void revokeLater(EndedLinks links) {
    vertx.setTimer(
        EndedLinks.INTERVAL.toMillis(),
        _ ->
            links
                .revoke()
                .onFailure(e -> LOG.warn("cannot revoke the links that ended: {}", e.getMessage()))
                .onComplete(_ -> departedAdmins.check())
                .onComplete(_ -> revokeLater(links)));
  }

  /// Sets the URL of invite links, and creates a new one for the first admin, unless the network
  /// has an admin. Never fails.
  public Future<Void> setPublicUrl(URI url) {
    publicUrl = url;
    return onContext(() -> adminLinks.renewFirst(url))
        .onFailure(e -> LOG.warn("cannot make a link for the first admin: {}", e.getMessage()))
        .otherwiseEmpty();
  }

  /// Makes a user a member of the private network. Thread-safe.
  public Future<Void> admit(Address user) {
    return onContext(() -> admissions.admit(user));
  }

  /// Removes a user from the private network. Thread-safe.
  public Future<Void> remove(Address user) {
    return onContext(() -> admissions.remove(user));
  }

  /// Creates an invite link for one node. Thread-safe.
  public Future<JoinLink> inviteNode() {
    return onContext(() -> admissions.inviteNode(publicUrl));
  }

  private <T> Future<T> onContext(Supplier<Future<T>> work) {
    return Future.future(done -> context.runOnContext(_ -> work.get().onComplete(done)));
  }

  /// Returns the first admin's invite link; null if the network has an admin, or this node did not
  /// create it.
  public @Nullable JoinLink firstLink() {
    return adminLinks.first();
  }
}
