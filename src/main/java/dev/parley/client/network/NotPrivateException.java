package dev.parley.client.network;

/// The request needs a private network, but the node is local or open.
public final class NotPrivateException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public NotPrivateException() {
    super("this node is not in a private network: whoever reaches it can use it without a link");
  }
}
