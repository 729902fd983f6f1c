package dev.parley.node.http.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Contract;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Invitation.Destination;
import dev.parley.node.bus.Invitation.Offer;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Future;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The endpoints that describe an invite link to its holder, and list a chat's invitations for
/// their creators and its admins.
public final class InvitationsApi {

  /// The first 16 bytes of a group's id, or more of them.
  private static final Pattern LEAD = Pattern.compile("(\\p{XDigit}{2}){16,32}");

  /// The page size; an invitation has up to 5 KB of JSON.
  private static final int PAGE = 100;

  /// A shorter suffix would let the holder of a link read identities byte by byte.
  private static final Pattern SUFFIX = Pattern.compile("\\p{XDigit}{64}");

  /// The maximum number of the roster's keys that are searched for a suffix.
  private static final int MAX_SEARCHED = 10_000;

  /// The rate-limit cost of a search: a base price, and a share for the network's size.
  private static final int SEARCH_TOKENS = 20;

  private static final int MEMBERS_PER_TOKEN = 20;

  private final UserRateLimits rateLimits;
  private final ReaderClient reader;
  private final Inviters inviters;
  private final NodeDirectory nodes;

  public InvitationsApi(
      UserRateLimits rateLimits, ReaderClient reader, Members members, NodeDirectory nodes) {
    this.rateLimits = rateLimits;
    this.reader = reader;
    this.inviters = new Inviters(reader, members);
    this.nodes = nodes;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.INVITATION, this::preview);
    handlers.onRequest(Endpoint.INVITATIONS, this::list);
  }

  private void preview(AuthenticatedCall call) {
    Query.InvitationOf query = new Query.InvitationOf(call.user(), lead(call));
    Bytes suffix = suffix(call);
    call.then(reader.ask(query), offer -> show(call, offer, suffix));
  }

  private static @Nullable Bytes lead(AuthenticatedCall call) {
    String hex = call.query().text("group");
    if (hex != null && !LEAD.matcher(hex).matches()) {
      throw HttpError.invalid("group", "must be the first 16 to 32 bytes of a group's id, in hex");
    }
    return hex == null ? null : Bytes.of(HexFormat.of().parseHex(hex));
  }

  private static @Nullable Bytes suffix(AuthenticatedCall call) {
    String hex = call.query().text("identity_suffix");
    if (hex != null && !SUFFIX.matcher(hex).matches()) {
      throw HttpError.invalid("identity_suffix", "must be 32 bytes in hex");
    }
    return hex == null ? null : Bytes.of(HexFormat.of().parseHex(hex));
  }

  private void show(AuthenticatedCall call, Offer offer, @Nullable Bytes suffix) {
    List<Destination> known =
        Stream.of(offer.group(), offer.network()).filter(Objects::nonNull).toList();
    if (known.isEmpty()) {
      throw HttpError.by(Refusal.NOT_INVITED);
    }
    Destination live = known.stream().filter(InvitationsApi::isLive).findFirst().orElse(null);
    if (live == null) {
      Invitation link = known.getFirst().invitation();
      LinkRefusal reason = LinkRefusal.of(link.state().refusal());
      call.then(inviters.of(link), inviter -> requireNonNull(reason).refuse(call, inviter));
      return;
    }
    Future<Consumer<JsonWriter>> search = search(call, offer.network(), suffix);
    call.then(
        inviters
            .of(live.invitation())
            .compose(inviter -> nodesFor(offer).map(inviter::andThen))
            .compose(others -> replacedBy(offer.network()).map(others::andThen))
            .compose(others -> search.map(others::andThen)),
        fields -> {
          JsonWriter json = new JsonWriter(2_048).object();
          destination(json.name("network"), offer.network());
          destination(json.name("group"), offer.group());
          fields.accept(json);
          call.answer(200, json.end());
        });
  }

  private Future<Consumer<JsonWriter>> nodesFor(Offer offer) {
    return isLive(offer.network()) && offer.network().invitation().forNodes()
        ? reader.roster().compose(nodes::of)
        : Future.succeededFuture(_ -> {});
  }

  /// Searches the members' identities for a suffix, if the link still admits people to the network.
  private Future<Consumer<JsonWriter>> search(
      AuthenticatedCall call, @Nullable Destination network, @Nullable Bytes suffix) {
    if (suffix == null || !isLive(network) || network.invitation().forNodes()) {
      return Future.succeededFuture(_ -> {});
    }
    rateLimits.chargeBatch(
        call, SEARCH_TOKENS + Math.min(network.members(), MAX_SEARCHED) / MEMBERS_PER_TOKEN);
    return reader
        .ask(new Query.HasIdentitySuffix(suffix, network.invitation().replaces(), MAX_SEARCHED))
        .map(found -> json -> json.field("suffix_found", found.booleanValue()));
  }

  /// Names the lost key whose owner the link is for, so that no client treats it as ordinary.
  private Future<Consumer<JsonWriter>> replacedBy(@Nullable Destination network) {
    Address lost = isLive(network) ? network.invitation().replaces() : null;
    if (lost == null) {
      return Future.succeededFuture(_ -> {});
    }
    return reader
        .identityOf(new Query.IdentityOf(lost))
        .map(identity ->
            json ->
                Inviters.identity(
                    json.field("replaces", lost).name("replaced_identity"), identity));
  }

  @Contract("null -> false")
  private static boolean isLive(@Nullable Destination to) {
    return to != null && to.invitation().state() == Invitation.State.LIVE;
  }

  private static void destination(JsonWriter json, @Nullable Destination to) {
    if (!isLive(to)) {
      json.nullValue();
      return;
    }
    Invitation link = to.invitation();
    json.object().field("chat_id", to.chat()).field("kind", to.kind().toString());
    json.field("title", to.title()).field("members", to.members());
    json.field("op_id", link.op()).field("for_nodes", link.forNodes());
    json.field("approval", link.needsApproval());
    limit(json.name("expires"), link.expires()).end();
  }

  private void list(AuthenticatedCall call) {
    Hash chat = call.chatParameter();
    QueryParameters query = call.query();
    Address user = call.user();
    int limit = Math.min(PAGE, query.limit());
    call.then(
        reader.ask(new Query.Invitations(user, chat, limit, query.address("after"))),
        page -> call.answer(200, json(page)));
  }

  private static JsonWriter json(Invitation.Page page) {
    JsonWriter json = new JsonWriter(512 + 1_024 * page.invitations().size()).object();
    json.hashes("heads", page.heads());
    json.hashes("own_adds", page.ownAdds());
    json.name("invitations").array();
    page.invitations().forEach(link -> invitation(json, link));
    json.endArray().name("next");
    return (page.next() == null ? json.nullValue() : json.address(page.next())).end();
  }

  private static void invitation(JsonWriter json, Invitation link) {
    json.object().field("address", link.address()).field("op_id", link.op());
    json.field("author", link.author()).field("maker", link.maker());
    limit(json.field("created", link.created()).name("expires"), link.expires());
    limit(json.name("uses"), link.uses()).field("used", link.used());
    json.field("for_nodes", link.forNodes()).field("admin", link.forAdmin());
    if (link.replaces() != null) {
      json.field("replaces", link.replaces());
    }
    json.field("approval", link.needsApproval()).name("group");
    (link.group() == null ? json.nullValue() : json.hex(link.group()))
        .field("state", link.state().toString());
    json.name("ended");
    (link.ended() == 0 ? json.nullValue() : json.number(link.ended())).name("joined").array();
    link.joined().forEach(json::address);
    json.endArray().end();
  }

  private static JsonWriter limit(JsonWriter json, long limit) {
    return limit == Invitation.NO_LIMIT ? json.nullValue() : json.number(limit);
  }
}
