package dev.parley.node.sync.wire;

/// A node does not support a domain, because it runs an older version. This is no protocol
/// violation.
public final class UnknownDomain extends RuntimeException {

  /// The error code in the response to a request about such a domain.
  public static final String CODE = "unknown_domain";

  private static final long serialVersionUID = 1;

  public UnknownDomain() {
    super("the node has no such domain", null, false, false);
  }
}
