package dev.parley.client.network;

import static dev.parley.client.Procedures.await;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.groups.Change;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.client.network.LinkPreview.Destination;
import dev.parley.client.network.LinkRefusedException.Reason;
import dev.parley.crypto.Consent;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLink.Form;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.JoinOpJson;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Previews and redeems one invite link.
final class Joining {

  private final ParleyClientImpl client;
  private final SignedRequests newcomer;
  private final JoinLink link;
  private final SigningKey linkKey;
  private final SignedRequests asLink;

  Joining(ParleyClientImpl client, JoinLink link) {
    this.client = client;
    this.newcomer = client.requests();
    this.link = link;
    this.linkKey = link.key();
    this.asLink = newcomer.signedBy(linkKey);
  }

  LinkPreview look() {
    String query = link.form() == Form.GROUP ? "?group=" + link.lead().toHex() : "";
    try {
      return await(asLink.get("/invitation" + query, this::preview));
    } catch (ApiException e) {
      throw explained(e);
    }
  }

  boolean isNameTaken(String name) {
    String path = "/invitation?identity_suffix=" + IdentityBlob.nameDigest(name).toHex();
    return await(asLink.get(path, json -> json.getBoolean("suffix_found", false)));
  }

  /// Parses a link's preview. Accepts only the destinations that its form allows, and checks them
  /// against the link.
  private LinkPreview preview(JsonObject json) {
    JsonObject roster = json.getJsonObject("network");
    Destination network = NetworkResponses.destination(roster);
    Destination group =
        link.form() == Form.GROUP
            ? NetworkResponses.destination(json.getJsonObject("group"))
            : null;
    Inviter inviter = inviter(json);
    if ((link.form() == Form.GROUP ? group : network) == null) {
      throw new LinkRefusedException(Reason.ENDED, inviter);
    }
    if (network != null
        && (network.kind() != ChatKind.NETWORK
            || link.form() == Form.NETWORK && !link.leadsTo(network.chat()))) {
      throw new MalformedException("network", "is not the one that the link leads to");
    }
    if (group != null
        && (group.kind() != ChatKind.GROUP && group.kind() != ChatKind.CHANNEL
            || !link.leadsTo(group.chat()))) {
      throw new MalformedException("group", "is not the one that the link leads to");
    }
    boolean forNodes = link.form() == Form.NETWORK && roster.getBoolean("for_nodes", false);
    return new LinkPreview(
        network,
        group,
        inviter,
        NetworkResponses.lostAccount(json),
        forNodes,
        forNodes ? NetworkResponses.nodes(json) : List.of());
  }

  /// Returns the inviter. A personal link identifies its creator, so a node cannot substitute
  /// another user.
  private @Nullable Inviter inviter(JsonObject json) {
    Inviter reported = NetworkResponses.inviter(json);
    if (link.form() != Form.PERSON) {
      return reported;
    }
    if (reported != null && !Arrays.equals(reported.address().view(), link.lead().view())) {
      throw new MalformedException("inviter", "is not the one that the link names");
    }
    return reported != null ? reported : new Inviter(Address.of(link.lead().view()), "");
  }

  /// @param role [Role#MEMBER] or [Role#NODE]
  /// @param wantsGroup whether to join the link's group too, and not only the network
  /// @param succeeds whether the user consents to succeed the key that the link replaces
  LinkPreview join(Role role, Predicate<Hash> wantsGroup, Predicate<Address> succeeds) {
    LinkPreview preview = look();
    LinkPreview.LostAccount lost = preview.replaces();
    Address old = lost == null ? null : lost.address();
    if (newcomer.key().address().equals(old)) {
      throw new LinkRefusedException(Reason.NEEDS_NEW_KEY, preview.inviter());
    }
    if (lost != null && !succeeds.test(lost.address())) {
      throw new LinkRefusedException(Reason.REPLACES_KEY, preview.inviter(), lost);
    }
    if (preview.forNodes() != (role == Role.NODE)) {
      Reason wrong = preview.forNodes() ? Reason.FOR_NODES : Reason.FOR_PEOPLE;
      throw new LinkRefusedException(wrong, preview.inviter());
    }
    Destination group =
        preview.group() != null && wantsGroup.test(preview.group().chat()) ? preview.group() : null;
    if (preview.network() == null && group == null) {
      throw new LinkRefusedException(Reason.ENDED, preview.inviter());
    }
    long joined = post(preview.network(), group, role, old);
    if (group != null) {
      accept(client, group.chat(), joined);
    }
    return preview;
  }

  private MemberOp add(Destination to, Role role, @Nullable Address old) {
    Terms terms =
        old != null && to.kind() == ChatKind.NETWORK
            ? Consent.joinTerms(to.chat(), old, newcomer.key())
            : Terms.NONE;
    Change add = Change.add(newcomer.key().address(), role).withTerms(terms);
    Function<Signed, MemberOp> op =
        signed -> add.toOp(to.chat(), to.kind(), List.of(to.add()), signed);
    // A replacement retires the previous key.
    return await(old == null ? asLink.sign(op) : asLink.signWithOwnTime(op));
  }

  private long post(
      @Nullable Destination network,
      @Nullable Destination group,
      Role role,
      @Nullable Address old) {
    for (boolean isRetry = false; ; isRetry = true) {
      try {
        List<MemberOp> ops =
            Stream.of(network, group)
                .filter(Objects::nonNull)
                .map(to -> add(to, role, old))
                .toList();
        return await(
            newcomer.post(
                "/join", ops.getFirst().key(), author -> body(ops, author), Joining::hlc));
      } catch (ApiException e) {
        // The ops keep their signed time across transport retries, so a long delay makes them
        // stale.
        if (isRetry || !e.code().equals("stale_timestamp")) {
          throw explained(e);
        }
      }
    }
  }

  /// Builds the join request. Signatures are bound to a node, so the link's key signs the ops again
  /// for the receiving one.
  private JsonObject body(List<MemberOp> ops, RequestSigner request) {
    RequestSigner author = new RequestSigner(linkKey, SigningString.PLAIN, request.node());
    JsonArray items = new JsonArray();
    for (MemberOp op : ops) {
      MemberOp signed = author.record(op.signed().originTs(), op::signed);
      items.add(JsonTrees.of(JoinOpJson::write, signed));
    }
    return new JsonObject().put("invitation", linkKey.address().toString()).put("ops", items);
  }

  /// Returns the HLC timestamp of the last join op; 0 if the user was already a member.
  static long hlc(JsonObject json) {
    ResponseReader.requireAccepted(json);
    List<JsonObject> results = JsonFields.objects(json, "results");
    if (results.isEmpty()) {
      throw new MalformedException("results", "must be one for each op");
    }
    JsonObject last = results.getLast();
    boolean isKnown = JsonFields.text(last, "status").equals("known");
    return isKnown ? 0 : Hlc.parse(JsonFields.text(last, "hlc"), "hlc");
  }

  /// Accepts a group by setting a read position, so that it is not listed as a message request.
  static void accept(ParleyClientImpl client, Hash group, long joined) {
    // Falls back to an earlier join, which may have lost its response and left the group
    // unaccepted.
    long since = joined != 0 ? joined : joinedEarlier(client, group);
    if (since != 0) {
      // A node with a fast clock dates a join after the texts that follow it.
      long position =
          Math.min(since, Hlc.of(client.requests().earliestNowMs() + Limits.MAX_DRIFT_MS, 0));
      // Ignores a failure to set the read position, since the join has already succeeded.
      await(client.markRead(new Recipient.Group(group), position).otherwiseEmpty());
    }
    await(client.groups().added(group, client.address()));
  }

  /// Returns the HLC timestamp of the user's earlier join; 0 if the node does not report it.
  private static long joinedEarlier(ParleyClientImpl client, Hash group) {
    return await(
        client
            .groups()
            .ops(group)
            .map(ops -> GroupState.of(ops).membership(client.address()).since())
            .otherwise(0L));
  }

  private RuntimeException explained(ApiException refusal) {
    return switch (refusal.code()) {
      case "not_invited" -> new LinkRefusedException(Reason.UNKNOWN, inviter(new JsonObject()));
      case "invitation_ended" ->
          ResponseReader.read(
              refusal.problem(),
              json -> new LinkRefusedException(reason(json.getString("reason")), inviter(json)));
      default -> refusal;
    };
  }

  private static Reason reason(String text) {
    return Stream.of(Reason.values())
        .filter(reason -> reason.name().equalsIgnoreCase(text))
        .findFirst()
        .orElse(Reason.ENDED);
  }
}
