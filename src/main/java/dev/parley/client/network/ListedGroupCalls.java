package dev.parley.client.network;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.GROUP_FULL;
import static dev.parley.client.RefusedException.Reason.LIMIT_EXCEEDED;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.RefusedException;
import dev.parley.client.groups.Change;
import dev.parley.client.http.Retries;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Creates and joins listed groups. The node signs these ops. The methods block.
final class ListedGroupCalls {

  private static final int MAX_FOR_EVERYONE = 16;

  private final ParleyClientImpl client;
  private final ListReader lists;

  ListedGroupCalls(ParleyClientImpl client, ListReader lists) {
    this.client = client;
    this.lists = lists;
  }

  GroupListing create(ChatKind kind, String title, boolean history, boolean forEveryone) {
    Network network = lists.requireNetwork();
    if (forEveryone) {
      requireAdmin(network);
      requireRoom(forEveryone(lists.listedGroups()));
    }
    byte[] nonce = new byte[Limits.NONCE_BYTES];
    SharedRandom.INSTANCE.nextBytes(nonce);
    JsonObject body =
        JsonObject.of("kind", kind.toString(), "title", title, "nonce", Bytes.of(nonce).toHex());
    if (history) {
      body.put(
          "terms",
          Base64.getEncoder().encodeToString(Terms.NONE.with(Term.HISTORY, 1).bytes().view()));
    }
    GroupListing made =
        await(client.requests().query("/network/groups", body, NetworkResponses::listedGroup));
    Joining.accept(client, made.chat(), 0);
    if (forEveryone) {
      setForEveryone(made.chat(), true);
    }
    return new GroupListing(
        made.chat(),
        kind,
        title,
        made.members(),
        made.admins(),
        made.creator(),
        forEveryone,
        made.wasMember(),
        made.state());
  }

  void join(Hash group) {
    String path = joinPath(group);
    try {
      Joining.accept(
          client, group, await(client.requests().query(path, new JsonObject(), Joining::hlc)));
      await(client.groups().verifyJoin(group));
    } catch (ApiException e) {
      throw e.code().equals("invitation_ended") ? explained(e) : e;
    }
  }

  private static RefusedException explained(ApiException refusal) {
    return switch (String.valueOf(refusal.problem().getValue("reason"))) {
      case "removed" ->
          new RefusedException(
              NOT_ALLOWED,
              "you were removed from this group: only one of its admins can add you again");
      case "group_full" -> new RefusedException(GROUP_FULL, "this group is full");
      default ->
          new RefusedException(NOT_ALLOWED, "this group lets nobody in right now: try again later");
    };
  }

  /// Joins the listed groups that are due. A group that refuses the user stays due, and does not
  /// stop the other joins.
  List<GroupListing> autoJoin() {
    List<GroupListing> joined = new ArrayList<>();
    for (GroupListing group : lists.listedGroups()) {
      if (group.state() == GroupListing.State.DUE && tryToJoin(group.chat())) {
        joined.add(group);
      }
    }
    return joined;
  }

  /// Joins a listed group. Returns false if the node refuses, and throws on a temporary failure.
  boolean tryToJoin(Hash group) {
    try {
      join(group);
      return true;
    } catch (ApiException | RefusedException | MalformedException e) {
      if (Retries.isTemporary(e)) {
        throw e;
      }
      return false;
    }
  }

  /// Joins an approved user to the groups for everyone. A refusal does not stop the other joins.
  void joinNewcomer(Address user) {
    if (await(client.identities(List.of(user))).values().stream()
        .anyMatch(NetworkResponses::isBot)) {
      return;
    }
    JsonObject body = JsonObject.of("user", user.toString());
    for (Hash group : forEveryone(lists.listedGroups())) {
      await(client.requests().query(joinPath(group), body, Joining::hlc).otherwiseEmpty());
    }
  }

  private static String joinPath(Hash group) {
    return "/network/groups/" + group + "/join";
  }

  /// Sets whether everyone joins a group automatically. The setting is rebuilt from the node's
  /// list, which drops purged groups.
  Receipt setForEveryone(Hash group, boolean isOn) {
    Network network = lists.requireNetwork();
    requireAdmin(network);
    List<GroupListing> all = lists.listedGroups();
    if (all.stream().noneMatch(one -> one.chat().equals(group))) {
      throw new RefusedException(NOT_FOUND, "there is no such listed group");
    }
    List<Hash> ids = new ArrayList<>(forEveryone(all));
    ids.remove(group);
    if (isOn) {
      requireRoom(ids);
      ids.add(group);
    }
    return await(
        client
            .groups()
            .sender()
            .send(network.id(), Change.configure(Terms.NONE.with(Term.EVERYONE, ids))));
  }

  private static List<Hash> forEveryone(List<GroupListing> all) {
    return all.stream().filter(GroupListing::forEveryone).map(GroupListing::chat).toList();
  }

  private static void requireAdmin(Network network) {
    if (!network.isAdmin()) {
      throw new RefusedException(
          NOT_ALLOWED, "only an admin of the network can choose the groups for everyone");
    }
  }

  private static void requireRoom(List<Hash> others) {
    if (others.size() >= MAX_FOR_EVERYONE) {
      throw new RefusedException(
          LIMIT_EXCEEDED, "at most " + MAX_FOR_EVERYONE + " groups can be for everyone");
    }
  }
}
