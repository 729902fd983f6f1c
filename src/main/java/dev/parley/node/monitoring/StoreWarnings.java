package dev.parley.node.monitoring;

import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.protocol.codec.JsonWriter;
import java.util.List;
import java.util.Set;

/// Writes the warnings of a node as JSON.
public final class StoreWarnings {

  /// Warnings whose details name a peer, a group, a file, or a directory for backups.
  private static final Set<Warning.Code> PRIVATE =
      Set.of(
          Warning.Code.GROUP_FROZEN,
          Warning.Code.WRONG_PEER,
          Warning.Code.SYNC_FAILING,
          Warning.Code.BACKUP_FAILED,
          Warning.Code.PUSH_FAILING,
          Warning.Code.CERTIFICATE_FILES);

  private StoreWarnings() {}

  /// Writes the store's and the network's warnings.
  ///
  /// @param withPeers whether to include the peers' identities
  public static JsonWriter write(
      JsonWriter json, List<Warning> warnings, NetworkState state, boolean withPeers) {
    json.array();
    warnings.forEach(warning -> write(json, warning, withPeers));
    state.discovery().warnings().forEach(warning -> write(json, warning, withPeers));
    return json.endArray();
  }

  private static void write(JsonWriter json, Warning warning, boolean withPeers) {
    boolean named = withPeers || !PRIVATE.contains(warning.code());
    String title = Problem.Code.valueOf(warning.code().name()).title();
    json.object().field("code", warning.code().toString());
    json.field("detail", named ? warning.detail() : title).end();
  }
}
