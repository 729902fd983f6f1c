package dev.parley.node.turn;

import dev.parley.protocol.Access;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Options of the TURN server for calls.
///
/// @param urls the STUN and TURN URLs for clients; empty to derive them from `backend`
/// @param backend the unresolved address of the coturn that runs beside the node
/// @param secret coturn's `static-auth-secret`
/// @param secretFile the file from which a starting node reads `secret`
public record TurnOptions(
    List<String> urls,
    @Nullable InetSocketAddress backend,
    @Nullable String secret,
    @Nullable Path secretFile) {

  public static final TurnOptions NONE = new TurnOptions(List.of(), null, null, null);

  public static final int MAX_URLS = 8;

  public TurnOptions {
    urls = List.copyOf(urls);
  }

  /// Returns the effective options. An open node would relay for anybody, so it needs explicit
  /// URLs.
  public TurnOptions at(Access access) {
    return access == Access.OPEN && urls.isEmpty() ? NONE : this;
  }

  @Override
  public String toString() {
    return "TurnOptions[urls=" + urls + ", backend=" + backend + "]";
  }
}
