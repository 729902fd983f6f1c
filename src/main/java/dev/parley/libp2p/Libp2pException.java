package dev.parley.libp2p;

import dev.parley.libp2p.keys.PeerId;
import org.jspecify.annotations.Nullable;

/// A libp2p failure, with a machine-readable reason and a human-readable message.
public final class Libp2pException extends RuntimeException {

  public enum Reason {
    /// The peer did not respond, or the connection was lost.
    UNREACHABLE,
    TIMEOUT,
    /// The remote peer has an unexpected id, or failed authentication.
    IDENTITY,
    /// The two sides have no protocol in common.
    UNSUPPORTED,
    /// The remote peer violated the protocol.
    VIOLATION,
    /// This host reached a resource limit.
    LIMIT,
    /// This host's rules or a ban exclude the peer.
    DENIED,
    /// The other side reset the stream.
    RESET,
    /// This host or the connection is closed.
    CLOSED
  }

  private final Reason reason;
  private final transient @Nullable PeerId answered;

  public Libp2pException(Reason reason, @Nullable String message) {
    this(reason, message, null);
  }

  /// Creates no stack trace, since peers can cause many of these.
  public Libp2pException(Reason reason, @Nullable String message, @Nullable Throwable cause) {
    this(reason, message, cause, null);
  }

  private Libp2pException(
      Reason reason,
      @Nullable String message,
      @Nullable Throwable cause,
      @Nullable PeerId answered) {
    super(message, cause, false, false);
    this.reason = reason;
    this.answered = answered;
  }

  /// Returns the failure of a dial that reached an unexpected peer id.
  public static Libp2pException anotherPeer(PeerId answered, PeerId expected) {
    String message = answered + " is there, not " + expected;
    return new Libp2pException(Reason.IDENTITY, message, null, answered);
  }

  /// Returns the failure of a dial that reached this host itself.
  public static Libp2pException itself(PeerId self) {
    return new Libp2pException(Reason.IDENTITY, "the host reached itself", null, self);
  }

  public Reason reason() {
    return reason;
  }

  /// Returns the unexpected peer id that the dial reached.
  public @Nullable PeerId answered() {
    return answered;
  }
}
