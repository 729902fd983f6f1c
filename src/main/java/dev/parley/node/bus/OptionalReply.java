package dev.parley.node.bus;

import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.Identity;
import org.jspecify.annotations.Nullable;

/// Wraps optional values, since the bus can't send null with a type.
public final class OptionalReply {

  public record Kind(@Nullable ChatKind kind) {}

  public record Profile(@Nullable Identity identity) {}

  /// A file, null if it is not live or the reader may not read it.
  public record File(@Nullable LiveFile file) {}

  private OptionalReply() {}
}
