package dev.parley.node.bus;

import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.Identity;

/** Wraps optional values, since the bus can't send null with a type. */
public final class OptionalReply {

  /** The kind of a group, null if there is no such group. */
  public record Kind(ChatKind kind) {}

  /** A user's identity, null if none was published. */
  public record Profile(Identity identity) {}

  /** A file, null if it is not live or the reader may not read it. */
  public record File(LiveFile file) {}

  private OptionalReply() {}
}
