package dev.parley.node.http.network;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.api.OtherNode;
import dev.parley.node.http.server.Cors;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeIdentity;
import dev.parley.protocol.SignedRecord;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The origins of the network's nodes, whose pages may call this node. Thread-safe. */
public final class NodeOrigins {

  /** A node's URL is in its identity, which can change while the roster does not. */
  private static final long REFRESH_MS = 2_000;

  private volatile Set<String> origins;

  public NodeOrigins(List<OtherNode> configured) {
    origins = originsOf(configured.stream().map(OtherNode::url));
  }

  public boolean contains(String origin) {
    return origins.contains(origin);
  }

  /** A verticle that keeps the origins equal to those of the roster's nodes. */
  public Deployable following(Addresses addresses, Members members) {
    return context -> {
      ReaderClient reader = new ReaderClient(context.owner(), addresses, 1);
      context.owner().setPeriodic(1, REFRESH_MS, timer -> refresh(reader, members));
      return Future.succeededFuture();
    };
  }

  /** After a failure the origins stay as they are until the next time. */
  private void refresh(ReaderClient reader, Members members) {
    reader
        .records(
            Domain.IDENTITY,
            members.roster().nodes().stream().map(node -> Ids.identity(node.address())).toList())
        .onSuccess(found -> origins = originsOf(found.stream().map(NodeOrigins::urlOf)));
  }

  private static String urlOf(SignedRecord identity) {
    return NodeIdentity.decode(((Identity) identity).blob()).url();
  }

  private static Set<String> originsOf(Stream<String> urls) {
    return urls.filter(Objects::nonNull)
        .map(Cors::originOf)
        .filter(Objects::nonNull)
        .collect(Collectors.toUnmodifiableSet());
  }
}
