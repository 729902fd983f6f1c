package dev.parley.node.http.operator;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Storage;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows admins and operators who stores how much, and admins the groups that nobody uses.
public final class StorageApi {

  private static final int MAX_AUTHORS = 10_000;
  private static final int MAX_PEERS = 100;

  private final Operators operators;
  private final ReaderClient reader;
  private final P2pClient network;

  public StorageApi(Operators operators, ReaderClient reader, P2pClient network) {
    this.operators = operators;
    this.reader = reader;
    this.network = network;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.STORAGE, this::admit);
    handlers.onRequest(Endpoint.UNUSED_GROUPS, this::unusedGroups);
  }

  private void unusedGroups(AuthenticatedCall call) {
    QueryParameters query = call.query();
    Bytes after = query.cursor("after", Hash.LENGTH);
    Query.UnusedGroups asked =
        new Query.UnusedGroups(
            call.addressParameter("address"),
            query.limit(),
            after == null ? null : Hash.of(after.view()));
    ifAdmin(call, () -> call.then(reader.ask(asked), page -> call.answer(200, json(page))));
  }

  private void ifAdmin(AuthenticatedCall call, Runnable answer) {
    call.then(
        reader.rosterStatuses(List.of(call.user())),
        rosterStatuses -> {
          if (rosterStatuses.getFirst() != RosterStatus.ADMIN) {
            throw HttpError.because(ErrorCode.NOT_ADMIN, "this is for the network's admins");
          }
          answer.run();
        });
  }

  private static JsonWriter json(Storage.Groups page) {
    JsonWriter json = new JsonWriter(128 + 160 * page.groups().size()).object();
    json.name("groups").array();
    for (Storage.Group group : page.groups()) {
      json.object().field("chat_id", group.chat()).field("kind", group.kind().toString());
      json.field("nonce", group.nonce().toHex()).end();
    }
    json.endArray().name("next");
    return (page.next() == null ? json.nullValue() : json.hex(page.next())).end();
  }

  private void admit(AuthenticatedCall call) {
    QueryParameters query = call.query();
    Query.LargestAuthors asked =
        new Query.LargestAuthors(query.limit(MAX_AUTHORS), statusOf(query.text("standing")));
    if (operators.contains(call.credentials())) {
      answer(call, asked);
    } else {
      ifAdmin(call, () -> answer(call, asked));
    }
  }

  private static @Nullable RosterStatus statusOf(@Nullable String name) {
    if (name == null) {
      return null;
    }
    return Stream.of(RosterStatus.values())
        .filter(rosterStatus -> rosterStatus.toString().equals(name))
        .findFirst()
        .orElseThrow(() ->
            HttpError.invalid(
                "standing", "must be admin, member, waiting, node, former or stranger"));
  }

  private void answer(AuthenticatedCall call, Query.LargestAuthors asked) {
    Future<Storage> storage = reader.ask(asked);
    Future<NetworkState> state = network.state();
    call.then(
        Future.all(storage, state), _ -> call.answer(200, json(storage.result(), state.result())));
  }

  private static JsonWriter json(Storage storage, NetworkState state) {
    JsonWriter json = new JsonWriter(1_024 + 96 * storage.authors().size()).object();
    json.field("total", storage.total()).field("strangers", storage.strangers());
    json.name("authors").array();
    for (Storage.Author author : storage.authors()) {
      json.object().field("address", author.address()).field("bytes", author.bytes());
      json.field("standing", author.rosterStatus().toString()).end();
    }
    json.endArray().name("peers").array();
    state.contacts().stream()
        .sorted(Comparator.comparingLong(NetworkState.Contact::bytes).reversed())
        .limit(MAX_PEERS)
        .forEach(peer -> peer(json, peer));
    return json.endArray().end();
  }

  private static void peer(JsonWriter json, NetworkState.Contact peer) {
    json.object().field("peer_id", peer.id()).name("address");
    addressOf(peer).ifPresentOrElse(json::address, json::nullValue);
    json.field("bytes", peer.bytes()).field("stranger_bytes", peer.strangerBytes()).end();
  }

  /// Derives the address of a peer's key; empty unless it is a secp256k1 key.
  private static Optional<Address> addressOf(NetworkState.Contact peer) {
    try {
      return Optional.ofNullable(Signatures.addressOf(NodeId.parse(peer.id())));
    } catch (MalformedException otherKindOfKey) {
      return Optional.empty();
    }
  }
}
