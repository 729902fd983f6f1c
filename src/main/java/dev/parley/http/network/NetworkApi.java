package dev.parley.http.network;

import dev.parley.bus.Invitation;
import dev.parley.bus.Query;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.Roster;
import dev.parley.bus.Standing;
import dev.parley.crypto.SigningKey;
import dev.parley.http.api.RecordSubmitter;
import dev.parley.http.server.Authenticator;
import dev.parley.http.server.Credentials;
import dev.parley.http.server.Endpoint;
import dev.parley.http.server.ErrorCode;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.JsonWriter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.NetworkSettings;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SigningString;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Describes a private network to its members, and signs the links that they ask for. */
public final class NetworkApi {

  private final Authenticator authenticator;
  private final ReaderClient reader;
  private final RecordSubmitter submitter;
  private final NodeList nodes;
  private final SigningKey key;

  /**
   * @param key the node's own
   */
  public NetworkApi(
      Authenticator authenticator,
      ReaderClient reader,
      RecordSubmitter submitter,
      NodeList nodes,
      SigningKey key) {
    this.authenticator = authenticator;
    this.reader = reader;
    this.submitter = submitter;
    this.nodes = nodes;
    this.key = key;
  }

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.NETWORK, this::describe);
    actions.put(Endpoint.INVITE, this::invite);
  }

  /** Adds what a node answers that is not private. */
  public static void addAbsentTo(
      Map<Endpoint, Consumer<HttpCall>> actions, Authenticator authenticator) {
    for (Endpoint endpoint :
        List.of(
            Endpoint.NETWORK,
            Endpoint.INVITE,
            Endpoint.SUCCESSORS,
            Endpoint.SUCCEED,
            Endpoint.GUESTS)) {
      actions.put(
          endpoint,
          call -> {
            authenticator.requireRequest(call);
            throw HttpError.because(ErrorCode.NOT_FOUND, "this node is not private");
          });
    }
  }

  private void describe(HttpCall call) {
    authenticator.requireRequest(call);
    call.query();
    Address user = call.credentials().user();
    Future<Roster> roster = reader.roster();
    Future<Consumer<JsonWriter>> list = roster.compose(nodes::of);
    Future<List<Standing>> standing = reader.standings(List.of(user));
    Future<Long> stored = reader.storedBy(user);
    call.then(
        Future.all(list, standing, stored),
        all -> {
          JsonWriter json = json(roster.result());
          json.field("role", standing.result().get(0) == Standing.ADMIN ? "admin" : "member");
          list.result().accept(json.field("stored", stored.result()));
          call.answer(200, json.end());
        });
  }

  private static JsonWriter json(Roster roster) {
    JsonWriter json = new JsonWriter(512 + 384 * roster.nodes().size()).object();
    json.field("id", roster.id()).field("name", roster.name());
    json.field("root", roster.root()).field("people", roster.people());
    NetworkSettings settings = roster.settings();
    json.name("settings").object().field("message_days", settings.messageDays());
    json.field("file_days", settings.fileDays()).field("quota", settings.quota());
    json.field("largest_file", settings.largestFile());
    return json.field("members_invite", settings.membersInvite()).end();
  }

  private void invite(HttpCall call) {
    authenticator.requireRequest(call);
    call.query().waitUntil();
    InviteBody body = InviteBody.read(call);
    Future<Roster> roster = reader.roster();
    Future<Invitation.Offer> offer =
        reader.invitationOf(new Query.InvitationOf(body.address(), null));
    Future<List<Standing>> standing = reader.standings(List.of(body.address()));
    call.then(
        Future.all(roster, offer, standing),
        all -> {
          Invitation.Destination earlier = offer.result().network();
          if (earlier != null && body.describes(earlier.invitation())) {
            Hash known = earlier.invitation().op();
            submitter.answerKnown(call, known, json -> json.field("op_id", known));
          } else if (standing.result().get(0) != Standing.STRANGER) {
            // Otherwise a member could bring back a link that an admin has revoked.
            throw HttpError.because(ErrorCode.EXISTS, "the roster has this address already");
          } else {
            MemberOp add = sign(call.credentials(), roster.result(), body);
            submitter.submitVerified(call, add, (json, outcome) -> json.field("op_id", add.key()));
          }
        });
  }

  /** The op has the time of the request, so that a repeated request makes the same op. */
  private MemberOp sign(Credentials request, Roster roster, InviteBody body) {
    Roster.Node self = roster.node(key.address());
    if (self == null) {
      throw PrivateEntrance.nodeRemoved();
    }
    int version = SigningString.PLAIN;
    MemberOp add =
        MemberOp.of(
            roster.id(),
            body.address(),
            OpType.ADD,
            Role.INVITATION,
            ChatKind.NETWORK,
            Bytes.EMPTY,
            "",
            List.of(self.add()),
            body.terms(),
            new Signed(key.address(), request.ts(), request.node(), version, null, 0));
    Signature signature = key.sign(version, SigningString.ofRecord(add));
    return add.signed(
        new Signed(key.address(), request.ts(), request.node(), version, signature, 0));
  }
}
