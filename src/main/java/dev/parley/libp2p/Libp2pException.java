package dev.parley.libp2p;

import dev.parley.libp2p.keys.PeerId;
import org.jspecify.annotations.Nullable;

/** A failure between two peers, with a reason for programs and a message for people. */
public final class Libp2pException extends RuntimeException {

  /** The kind of failure. */
  public enum Reason {
    /** Nobody answered, or the connection was lost. */
    UNREACHABLE,
    /** The time limit was reached. */
    TIMEOUT,
    /** The other side is another peer, or cannot prove its identity. */
    IDENTITY,
    /** The two sides have no protocol in common. */
    UNSUPPORTED,
    /** The other side broke the rules of the protocol. */
    VIOLATION,
    /** This host reached a limit. */
    LIMIT,
    /** This host's rules or a ban exclude the peer. */
    DENIED,
    /** The other side reset the stream. */
    RESET,
    /** This host or the connection is closed. */
    CLOSED
  }

  private final Reason reason;
  private final transient @Nullable PeerId answered;

  public Libp2pException(Reason reason, @Nullable String message) {
    this(reason, message, null);
  }

  /** Creates no stack trace, since peers can cause many of these. */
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

  /** Another peer answered than the one that was dialled. */
  public static Libp2pException anotherPeer(PeerId answered, PeerId expected) {
    String message = answered + " is there, not " + expected;
    return new Libp2pException(Reason.IDENTITY, message, null, answered);
  }

  /** The host has dialled one of its own addresses. */
  public static Libp2pException itself(PeerId self) {
    return new Libp2pException(Reason.IDENTITY, "the host reached itself", null, self);
  }

  public Reason reason() {
    return reason;
  }

  /** The peer that answered in place of the one that was dialled. */
  public @Nullable PeerId answered() {
    return answered;
  }
}
