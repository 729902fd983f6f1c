package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.node.http.request.Siblings;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.monitoring.CachedReply;
import dev.parley.node.monitoring.NetworkJson;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.monitoring.StoreWarnings;
import dev.parley.protocol.Access;
import dev.parley.protocol.Limits;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Future;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The endpoint `GET /node`, which clients call before they can sign.
public final class NodeApi {

  private final NodeDescription node;
  private final FormerUrls formerUrls;
  private final Access access;
  private final InstantSource clock;
  private final Predicate<Credentials> isOperator;
  private final boolean showPeers;
  private final List<OtherNode> others;
  private final Siblings siblings;
  private final P2pClient network;
  private final CachedReply<List<Warning>> warnings;
  private final CachedReply<StoreCondition.@Nullable Limits> storeLimits;
  private @Nullable NetworkState cachedState;
  private @Nullable List<Warning> cachedWarnings;
  private StoreCondition.@Nullable Limits cachedLimits;
  private @Nullable List<URI> cachedUrls;
  @LateInit private JsonWriter answer;
  @LateInit private JsonWriter answerWithoutPeers;

  /// @param showPeers whether everybody may see the peers' identities, and not only operators
  /// @param others where clients may go on; a private node names none here
  public NodeApi(
      NodeDescription node,
      FormerUrls formerUrls,
      Access access,
      InstantSource clock,
      boolean showPeers,
      List<OtherNode> others,
      Siblings siblings,
      Predicate<Credentials> isOperator,
      P2pClient network,
      ReaderClient reader) {
    this.node = node;
    this.formerUrls = formerUrls;
    this.access = access;
    this.clock = clock;
    this.showPeers = showPeers;
    this.others = others;
    this.siblings = siblings;
    this.isOperator = isOperator;
    this.network = network;
    this.warnings =
        new CachedReply<>(
            () -> reader.stats().map(StoreStats::warnings), List.of(), System::nanoTime);
    this.storeLimits =
        new CachedReply<>(
            () -> reader.condition().map(StoreCondition::limits), null, System::nanoTime);
  }

  public void addTo(Handlers handlers) {
    handlers
        .anonymous()
        .put(Endpoint.NODE, call -> describe(call, access != Access.PRIVATE, showPeers));
    handlers.onRequest(
        Endpoint.NODE,
        call -> describe(call, true, showPeers || isOperator.test(call.credentials())));
  }

  private void describe(HttpCall call, boolean withDetails, boolean withPeers) {
    Future<NetworkState> state = network.state();
    Future<StoreCondition.@Nullable Limits> kept = storeLimits.latest();
    if (!withDetails) {
      call.then(
          Future.all(state, kept),
          _ -> call.answer(200, forStrangers(state.result(), kept.result())));
      return;
    }
    Future<List<Warning>> known = warnings.latest();
    call.then(
        Future.all(state, kept, known),
        _ -> call.answer(200, answer(state.result(), kept.result(), known.result(), withPeers)));
  }

  /// Returns the public node information: what a client needs to sign and a node to join, without
  /// peers or traffic.
  private JsonWriter forStrangers(NetworkState state, StoreCondition.@Nullable Limits kept) {
    JsonWriter json = basics(state, kept).name("network").object();
    return json.field("catching_up", state.catchingUp()).end().end();
  }

  /// Caches the response until the state changes, because the endpoint needs no signature.
  private JsonWriter answer(
      NetworkState state,
      StoreCondition.@Nullable Limits kept,
      List<Warning> found,
      boolean withPeers) {
    List<URI> former = formerUrls.toLeave();
    if (state != cachedState
        || found != cachedWarnings
        || !Objects.equals(kept, cachedLimits)
        || !former.equals(cachedUrls)) {
      answer = node(state, kept, found, true);
      answerWithoutPeers = node(state, kept, found, false);
      cachedState = state;
      cachedWarnings = found;
      cachedLimits = kept;
      cachedUrls = former;
    }
    return withPeers ? answer : answerWithoutPeers;
  }

  /// @param withPeers whether to include the peers' identities
  private JsonWriter node(
      NetworkState state,
      StoreCondition.@Nullable Limits kept,
      List<Warning> found,
      boolean withPeers) {
    JsonWriter json = basics(state, kept);
    if (access != Access.PRIVATE) {
      json.name("other_nodes").array();
      for (OtherNode other : others) {
        json.object().field("url", other.url()).field("peer_id", other.id().toString()).end();
      }
      json.endArray();
    }
    // Warnings can reveal peer ids, so their details follow the same visibility rule.
    StoreWarnings.write(json.name("warnings"), found, state, withPeers);
    json.field("peers", state.peers().size()).name("network");
    return new NetworkJson(clock.millis()).write(json, state, withPeers).end();
  }

  /// @param kept the retention and file size limits; null until the store has responded
  private JsonWriter basics(NetworkState state, StoreCondition.@Nullable Limits kept) {
    JsonWriter json = new JsonWriter(2_048).object();
    json.field("peer_id", node.id().toString()).name("addresses").array();
    state.addresses().forEach(json::string);
    json.endArray().field("protocol", "p2p-mes-1").field("version", node.version());
    json.field("access", access.toString());
    if (!siblings.addresses().isEmpty()) {
      json.field("has_siblings", true);
    }
    List<URI> former = formerUrls.toLeave();
    if (!former.isEmpty()) {
      json.field("url", requireNonNull(node.url()).toString()).name("former_urls").array();
      former.forEach(url -> json.string(url.toString()));
      json.endArray();
    }
    if (kept != null) {
      json.field("message_days", kept.messageDays()).field("file_days", kept.fileDays());
      json.field("largest_file", kept.largestFile());
    }
    return limits(json.name("limits").object()).end();
  }

  private JsonWriter limits(JsonWriter json) {
    json.field("text_bytes", Limits.TEXT_BYTES);
    json.field("control_bytes", Limits.CONTROL_BYTES);
    json.field("title_bytes", Limits.TITLE_BYTES);
    json.field("blob_bytes", Limits.BLOB_BYTES);
    json.field("body_bytes", HttpLimits.BODY_BYTES);
    json.field("ops", OpsBody.MAX_OPS);
    json.field("page", QueryParameters.MAX_PAGE);
    return json.field("request_window_ms", Limits.REQUEST_WINDOW_MS);
  }
}
