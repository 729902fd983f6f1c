package dev.parley.libp2p.identify;

/**
 * Options of the identify protocol.
 *
 * @param protocolVersion the family of protocols that the host belongs to
 * @param agentVersion the program and its version
 * @param timeoutMillis the timeout of a request
 * @param pushDelayMillis how long changes are collected before a push
 * @param addressLifetimeMillis how long a peer's addresses outlive its connection
 * @param believePrivateAddresses whether to accept private addresses from a peer with a public
 *     address; off by default, since they would point into this host's own network
 */
public record IdentifyOptions(
    String protocolVersion,
    String agentVersion,
    long timeoutMillis,
    long pushDelayMillis,
    long addressLifetimeMillis,
    boolean believePrivateAddresses) {

  /** The default options, with the protocol version of the public libp2p network. */
  public static final IdentifyOptions DEFAULT =
      new IdentifyOptions("ipfs/0.1.0", "parley", 5_000, 1_000, 3_600_000, false);

  private static final int MAX_VERSION = 128;

  public IdentifyOptions {
    if (protocolVersion.length() > MAX_VERSION || agentVersion.length() > MAX_VERSION) {
      throw new IllegalArgumentException("a version has at most " + MAX_VERSION + " characters");
    }
  }

  public IdentifyOptions withAgentVersion(String agentVersion) {
    return new IdentifyOptions(
        protocolVersion,
        agentVersion,
        timeoutMillis,
        pushDelayMillis,
        addressLifetimeMillis,
        believePrivateAddresses);
  }
}
