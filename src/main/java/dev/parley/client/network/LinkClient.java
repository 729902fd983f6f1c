package dev.parley.client.network;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.ParleyClient;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Role;
import io.vertx.core.Future;

/** Joins groups and private networks by links. Thread-safe. */
@Stable
public final class LinkClient {

  private final ParleyClient client;

  private LinkClient(ParleyClient client) {
    this.client = client;
  }

  /** Uses the client's key and nodes. A newcomer creates the client for {@link JoinLink#node}. */
  public static LinkClient of(ParleyClient client) {
    return new LinkClient(client);
  }

  /**
   * Asks where a link leads. The node does not learn the user's address. Fails with {@link
   * LinkRefusedException} if the link is unknown or has ended.
   */
  public Future<LinkPreview> look(JoinLink link) {
    return new Joining(client.requests(), link).look();
  }

  /**
   * Joins the network and the group that a link leads to. Fails with {@link LinkRefusedException}
   * if the link does not let the user in.
   */
  public Future<LinkPreview> join(JoinLink link) {
    return new Joining(client.requests(), link).join(Role.MEMBER);
  }

  /** Joins a network as a node. The client's key must be the key in the node's peer id. */
  @Internal
  public Future<LinkPreview> joinAsNode(JoinLink link) {
    return new Joining(client.requests(), link).join(Role.NODE);
  }
}
