package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Notices that a node has lost a join of the user, and tries the link again by which she came, or
 * joins a listed group again. If the link has ended, the device of an admin can hand her join back.
 * Thread-safe.
 */
final class LostJoins {

  private final EncryptedClient client;
  private final ReplicaApi api;
  private final DeviceStore links;
  private final DeviceStore joinedNetwork;

  LostJoins(EncryptedClient client, ReplicaApi api, ChatStorageImpl storage) {
    this.client = client;
    this.api = api;
    this.links = storage.document("links");
    this.joinedNetwork = storage.document("joined network");
  }

  /** Keeps the link by which the user has joined a group or the network. */
  void remember(LinkPreview.Destination to, JoinLink link) {
    links
        .child(to.chat().toHex())
        .update(old -> Bytes.of(link.url().getBytes(StandardCharsets.UTF_8)));
    if (to.kind() == ChatKind.NETWORK) {
      joinedNetwork.update(old -> to.chat());
    }
  }

  private Optional<JoinLink> linkOf(Hash chat) {
    return Optional.of(links.child(chat.toHex()).read())
        .filter(url -> !url.isEmpty())
        .map(url -> JoinLink.parse(new String(url.view(), StandardCharsets.UTF_8)));
  }

  /** The user's network, also if the node has lost her join before the device could read it. */
  Optional<Hash> network() {
    return Optional.ofNullable(client.knownNetwork())
        .or(
            () ->
                Optional.of(joinedNetwork.read())
                    .filter(id -> !id.isEmpty())
                    .map(id -> Hash.of(id.view())));
  }

  /** Somebody who was removed must not come back because a later restore has forgotten that. */
  void forget(Hash chat) {
    links.child(chat.toHex()).update(old -> Bytes.EMPTY);
  }

  /** Whether the node knows of no later removal, although the user's ops say that she is in. */
  boolean isLost(Hash chat, ApiException refusal) {
    if (ApiException.isWaiting(refusal)) {
      // The node may have lost the approval.
      return client.knownKeyChanges().isIn(client.plain().address());
    }
    GroupState known = client.knownGroupState(chat);
    boolean knowsRemoval = refusal.problem().containsKey("reason");
    if (known == null) {
      // The device has not read the ops since the join.
      return !knowsRemoval && linkOf(chat).isPresent();
    }
    List<Hash> adds = ownAdds(chat, known);
    return !adds.isEmpty()
        && (!knowsRemoval || refusal.code().equals("not_member") && isAddMissing(chat, adds));
  }

  /** Those that hold, and those that have come as an event before their past. */
  private List<Hash> ownAdds(Hash chat, GroupState known) {
    Address self = client.plain().address();
    List<MemberOp> ops = client.knownGroupOps(chat);
    return Stream.concat(
            known.membership(self).grants().stream()
                .filter(Grant::isOpen)
                .map(grant -> grant.seniority().op()),
            ops.stream()
                .filter(op -> op.type() == OpType.ADD && op.target().equals(self))
                .map(MemberOp::key)
                .filter(add -> !known.authorized().contains(add))
                .filter(add -> !new GroupClientImpl.History(ops, List.of(add), "").isComplete()))
        .toList();
  }

  /** A node that is behind may know an earlier removal and lack the add that followed. */
  private boolean isAddMissing(Hash group, List<Hash> adds) {
    Hash create =
        client.knownGroupOps(group).stream()
            .filter(op -> op.type() == OpType.CREATE)
            .findFirst()
            .orElseThrow()
            .key();
    Set<Hash> missing =
        api.missing("ops", Stream.concat(Stream.of(create), adds.stream()).distinct().toList());
    // Of a purged group it lacks all ops.
    return missing.isEmpty() ? isMemberAgain(group) : !missing.contains(create);
  }

  /** The add may have come back since the refusal. */
  private boolean isMemberAgain(Hash group) {
    try {
      await(client.plain().groups().members(group, 1, null));
      return true;
    } catch (ApiException refusal) {
      if (!refusal.code().equals("not_member")) {
        throw refusal;
      }
      return !refusal.problem().containsKey("reason");
    }
  }

  /** Returns whether the user is in again. */
  boolean tryLink(Hash chat) {
    GroupState known = client.knownGroupState(chat);
    if (known != null && known.requireGroup().isListed()) {
      return await(NetworkClient.of(client.plain()).tryToJoinListed(chat));
    }
    Optional<JoinLink> link = linkOf(chat);
    if (link.isEmpty()) {
      return false;
    }
    try {
      await(LinkClient.of(client.plain()).joinAgain(link.get(), this::isStillMember));
      return true;
    } catch (LinkRefusedException e) {
      // An unknown link may be lost too, and come back with the ops that the members hand back.
      if (e.reason() != LinkRefusedException.Reason.UNKNOWN) {
        forget(chat);
      }
      return false;
    }
  }

  /** She may have left the group by whose link she came into the network. */
  private boolean isStillMember(Hash group) {
    GroupState known = client.knownGroupState(group);
    return linkOf(group).isPresent()
        && (known == null || known.membership(client.plain().address()).isMember());
  }
}
