package dev.parley.node.http.roster;

import dev.parley.base.async.Alarm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.api.OtherNode;
import dev.parley.node.http.server.Cors;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NodeIdentity;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The origins of the network's nodes, whose web clients may call this node. Thread-safe.
public final class NodeOrigins {

  /// The polling interval for node URLs, which are in identities and can change without a roster
  /// change.
  private static final long REFRESH_MS = 2_000;

  /// The polling interval for a single node whose own identity is already loaded.
  private static final long IDLE_REFRESH_MS = 10_000;

  private volatile Set<String> origins;

  public NodeOrigins(List<OtherNode> configured) {
    origins = originsOf(configured.stream().map(OtherNode::url));
  }

  public boolean contains(String origin) {
    return origins.contains(origin);
  }

  /// A verticle that keeps the origins equal to those of the roster's nodes.
  public Deployable following(Addresses addresses, Members members) {
    return context -> new Follower(context.owner(), addresses, members).start();
  }

  private final class Follower {

    private final ReaderClient reader;
    private final Members members;
    private final Alarm alarm;

    Follower(Vertx vertx, Addresses addresses, Members members) {
      this.members = members;
      reader = new ReaderClient(vertx, addresses, 1);
      alarm = Alarm.of(vertx, this::refresh);
      vertx.eventBus().consumer(addresses.roster(), _ -> alarm.within(REFRESH_MS));
    }

    Future<?> start() {
      alarm.within(1);
      return Future.succeededFuture();
    }

    /// Reloads the nodes' CORS origins. A failure keeps the previous ones.
    private void refresh() {
      List<Hash> ids =
          members.roster().nodes().stream().map(node -> Ids.identity(node.address())).toList();
      reader
          .records(Domain.IDENTITY, ids)
          .onSuccess(found -> origins = originsOf(found.stream().map(NodeOrigins::urlOf)))
          .map(found -> ids.size() == 1 && found.size() == 1)
          .otherwise(false)
          .onSuccess(isAlone -> alarm.within(isAlone ? IDLE_REFRESH_MS : REFRESH_MS));
    }
  }

  private static @Nullable String urlOf(SignedRecord identity) {
    return NodeIdentity.decode(((Identity) identity).blob()).url();
  }

  private static Set<String> originsOf(Stream<String> urls) {
    return urls.filter(Objects::nonNull)
        .map(Cors::originOf)
        .filter(Objects::nonNull)
        .collect(Collectors.toUnmodifiableSet());
  }
}
