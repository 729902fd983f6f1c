package dev.parley.node.http.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// Describes a private network to its members.
public final class NetworkApi {

  /// The endpoints that only a private node serves.
  private static final List<Endpoint> PRIVATE_ENDPOINTS =
      List.of(
          Endpoint.NETWORK,
          Endpoint.SUCCESSORS,
          Endpoint.GUESTS,
          Endpoint.LISTED_GROUPS,
          Endpoint.CREATE_LISTED,
          Endpoint.JOIN_LISTED);

  private final ReaderClient reader;
  private final NodeDirectory nodes;

  public NetworkApi(ReaderClient reader, NodeDirectory nodes) {
    this.reader = reader;
    this.nodes = nodes;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.NETWORK, this::describe);
    handlers.onRequest(Endpoint.SUCCESSORS, this::listLockOuts);
  }

  /// Registers the fallback handlers for a node that is not private.
  public static void addFallbacksTo(Handlers handlers) {
    for (Endpoint endpoint : PRIVATE_ENDPOINTS) {
      handlers.onRequest(
          endpoint,
          _ -> {
            throw HttpError.because(ErrorCode.NOT_FOUND, "this node is not private");
          });
    }
  }

  /// Lists the leaves that name a successor, since the list of ops has only a key's first leave.
  private void listLockOuts(AuthenticatedCall call) {
    QueryParameters query = call.query();
    int limit = query.limit();
    Future<List<SignedRecord>> leaves =
        reader
            .rosterOps(new RosterQuery.Leaves(limit, query.address("after")))
            .compose(ids -> reader.records(Domain.MEMBERS, ids));
    call.then(leaves, records -> call.answer(200, lockOutPage(records, limit)));
  }

  /// Writes a page of leaves. The limit counts keys, and one key may have several leaves.
  private static JsonWriter lockOutPage(List<SignedRecord> records, int limit) {
    List<MemberOp> leaves =
        records.stream()
            .map(MemberOp.class::cast)
            .sorted(Comparator.comparing(MemberOp::author))
            .toList();
    JsonWriter json = new JsonWriter(64 + 1_024 * leaves.size()).object();
    json.name("ops").array();
    leaves.forEach(leave -> ApiJson.writeOp(json, leave));
    json.endArray();

    boolean isPageFull = leaves.stream().map(MemberOp::author).distinct().count() == limit;
    json.name("next");
    if (isPageFull) {
      json.address(leaves.getLast().author());
    } else {
      json.nullValue();
    }
    return json.end();
  }

  private void describe(AuthenticatedCall call) {
    call.validateQuery();
    Address user = call.user();
    Future<RosterSummary> roster = reader.roster();
    Future<Consumer<JsonWriter>> nodesWriter = roster.compose(nodes::of);
    Future<List<RosterStatus>> statuses = reader.rosterStatuses(List.of(user));
    Future<Long> storedBytes = reader.storedBy(user);
    call.then(
        Future.all(nodesWriter, statuses, storedBytes),
        _ -> {
          RosterSummary summary = roster.result();
          boolean isAdmin = statuses.result().getFirst() == RosterStatus.ADMIN;
          JsonWriter json = new JsonWriter(512 + 384 * summary.nodes().size()).object();
          writeRoster(json, summary);
          writeSettings(json, summary.settings());
          json.field("role", isAdmin ? "admin" : "member");
          json.field("stored", storedBytes.result());
          nodesWriter.result().accept(json);
          call.answer(200, json.end());
        });
  }

  private static void writeRoster(JsonWriter json, RosterSummary roster) {
    json.field("id", requireNonNull(roster.id()));
    json.field("name", roster.name());
    json.field("root", requireNonNull(roster.root()));
    json.field("people", roster.people());
    json.name("waiting").array();
    roster.waiting().forEach(json::address);
    json.endArray();
  }

  private static void writeSettings(JsonWriter json, NetworkSettings settings) {
    json.name("settings").object();
    json.field("message_days", settings.messageDays());
    json.field("file_days", settings.fileDays());
    json.field("quota", settings.quota());
    json.field("largest_file", settings.largestFile());
    json.end();
  }
}
