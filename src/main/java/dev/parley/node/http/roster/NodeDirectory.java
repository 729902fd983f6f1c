package dev.parley.node.http.roster;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Ids;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NodeIdentity;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists the nodes of the network, with what their identities say.
///
/// @param self the address of this node
public record NodeDirectory(
    ReaderClient reader, P2pClient network, @Nullable Address self, InstantSource clock) {

  /// Returns a writer for the JSON field `nodes`.
  Future<Consumer<JsonWriter>> of(RosterSummary roster) {
    List<Address> nodes = roster.nodes().stream().map(RosterSummary.Node::address).toList();
    return reader
        .records(Domain.IDENTITY, nodes.stream().map(Ids::identity).toList())
        .compose(found -> network.state().map(state -> json -> write(json, nodes, found, state)));
  }

  private void write(
      JsonWriter json, List<Address> nodes, List<SignedRecord> found, NetworkState state) {
    Map<Address, Identity> identities =
        found.stream().collect(Collectors.toMap(SignedRecord::author, Identity.class::cast));
    json.name("nodes").array();
    for (Address node : nodes) {
      json.object().field("address", node).field("this", node.equals(self));
      Identity identity = identities.get(node);
      if (identity != null) {
        describe(json, identity, state);
      }
      json.end();
    }
    json.endArray();
  }

  private void describe(JsonWriter json, Identity identity, NetworkState state) {
    String peer = identity.signed().origin().toString();
    NodeIdentity said = NodeIdentity.decode(identity.blob());
    json.field("peer_id", peer).field("name", said.name()).name("url");
    (said.url() == null ? json.nullValue() : json.string(said.url())).name("addresses").array();
    said.addresses().forEach(json::string);
    boolean isConnected =
        identity.author().equals(self)
            || state.peers().stream().anyMatch(connected -> connected.id().equals(peer));
    json.endArray().field("connected", isConnected).name("last_seen");
    if (isConnected) {
      json.number(clock.millis());
      return;
    }
    state.contacts().stream()
        .filter(contact -> contact.id().equals(peer))
        .findAny()
        .ifPresentOrElse(contact -> json.number(contact.lastSeen()), json::nullValue);
  }
}
