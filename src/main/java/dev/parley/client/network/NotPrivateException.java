package dev.parley.client.network;

import dev.parley.base.Internal;
import dev.parley.base.Stable;

/** The request needs a private network, but the node is local or open. */
@Stable
public final class NotPrivateException extends RuntimeException {

  private static final long serialVersionUID = 1;

  @Internal
  public NotPrivateException() {
    super("this node is not in a private network: whoever reaches it can use it without a link");
  }
}
