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
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Describes a private network to its members. */
public final class NetworkApi {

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

  /** Registers the fallback handlers for a node that is not private. */
  public static void addAbsentTo(Handlers handlers) {
    for (Endpoint endpoint :
        List.of(
            Endpoint.NETWORK,
            Endpoint.SUCCESSORS,
            Endpoint.GUESTS,
            Endpoint.LISTED_GROUPS,
            Endpoint.CREATE_LISTED,
            Endpoint.JOIN_LISTED)) {
      handlers.onRequest(
          endpoint,
          call -> {
            throw HttpError.because(ErrorCode.NOT_FOUND, "this node is not private");
          });
    }
  }

  /** Lists the leaves that name a successor, since the list of ops has only a key's first leave. */
  private void listLockOuts(AuthenticatedCall call) {
    QueryParameters query = call.query();
    int limit = query.limit();
    call.then(
        reader
            .rosterOps(new RosterQuery.Leaves(limit, query.address("after")))
            .compose(ids -> reader.records(Domain.MEMBERS, ids)),
        found -> {
          List<MemberOp> leaves =
              found.stream()
                  .map(MemberOp.class::cast)
                  .sorted(Comparator.comparing(MemberOp::author))
                  .toList();
          JsonWriter json = new JsonWriter(64 + 1_024 * leaves.size()).object();
          json.name("ops").array();
          leaves.forEach(leave -> ApiJson.writeOp(json, leave));
          json.endArray().name("next");
          boolean isFull = leaves.stream().map(MemberOp::author).distinct().count() == limit;
          Address last = isFull ? leaves.get(leaves.size() - 1).author() : null;
          call.answer(200, (last == null ? json.nullValue() : json.address(last)).end());
        });
  }

  private void describe(AuthenticatedCall call) {
    call.query();
    Address user = call.user();
    Future<RosterSummary> roster = reader.roster();
    Future<Consumer<JsonWriter>> list = roster.compose(nodes::of);
    Future<List<RosterStatus>> rosterStatus = reader.rosterStatuses(List.of(user));
    Future<Long> stored = reader.storedBy(user);
    call.then(
        Future.all(list, rosterStatus, stored),
        all -> {
          JsonWriter json = json(roster.result());
          json.field(
              "role", rosterStatus.result().get(0) == RosterStatus.ADMIN ? "admin" : "member");
          list.result().accept(json.field("stored", stored.result()));
          call.answer(200, json.end());
        });
  }

  private static JsonWriter json(RosterSummary roster) {
    JsonWriter json = new JsonWriter(512 + 384 * roster.nodes().size()).object();
    json.field("id", requireNonNull(roster.id())).field("name", roster.name());
    json.field("root", requireNonNull(roster.root())).field("people", roster.people());
    json.name("waiting").array();
    roster.waiting().forEach(json::address);
    json.endArray();
    NetworkSettings settings = roster.settings();
    json.name("settings").object().field("message_days", settings.messageDays());
    json.field("file_days", settings.fileDays()).field("quota", settings.quota());
    return json.field("largest_file", settings.largestFile()).end();
  }
}
