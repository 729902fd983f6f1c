package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.groups.History;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Detects that a node has lost one of the user's joins, and rejoins by the stored invite link or
/// the group's listing. If the link has ended, an admin's device can re-upload the join.
/// Thread-safe.
final class LostJoins {

  private final EncryptedClient client;
  private final ReplicaApi api;
  private final DeviceStore links;
  private final DeviceStore joinedNetwork;
  private final DeviceStore replacedKey;

  LostJoins(EncryptedClient client, ReplicaApi api, ChatStorageImpl storage) {
    this.client = client;
    this.api = api;
    this.links = storage.document("links");
    this.joinedNetwork = storage.document("joined network");
    this.replacedKey = storage.document("replaced key");
  }

  /// Keeps the link by which the user has joined a group or the network.
  void remember(LinkPreview joined, JoinLink link) {
    Optional.ofNullable(joined.replaces())
        .ifPresent(lost -> replacedKey.update(_ -> lost.address()));
    Stream.of(joined.network(), joined.group())
        .filter(Objects::nonNull)
        .forEach(to -> remember(to, link));
  }

  private void remember(LinkPreview.Destination to, JoinLink link) {
    links
        .child(to.chat().toHex())
        .update(_ -> Bytes.of(link.url().getBytes(StandardCharsets.UTF_8)));
    if (to.kind() == ChatKind.NETWORK) {
      joinedNetwork.update(_ -> to.chat());
    }
  }

  private Optional<JoinLink> linkOf(Hash chat) {
    return Optional.of(links.child(chat.toHex()).read())
        .filter(url -> !url.isEmpty())
        .map(url -> JoinLink.parse(new String(url.view(), StandardCharsets.UTF_8)));
  }

  /// Returns the id of the user's network, even if the node lost the join before the device could
  /// read the roster.
  Optional<Hash> network() {
    return Optional.ofNullable(client.knownNetwork())
        .or(() ->
            Optional.of(joinedNetwork.read())
                .filter(id -> !id.isEmpty())
                .map(id -> Hash.of(id.view())));
  }

  /// Deletes the stored link, so that a removed user does not rejoin if a later restore loses the
  /// removal.
  void forget(Hash chat) {
    links.child(chat.toHex()).update(_ -> Bytes.EMPTY);
  }

  /// Whether a refusal indicates a lost join: the local ops make the user a member, and the node
  /// knows of no later removal.
  boolean isLost(Hash chat, ApiException refusal) {
    if (ApiException.isWaiting(refusal)) {
      // Treats the approval as lost if the local roster already admits the user.
      return client.knownKeyChanges().isIn(client.plain().address());
    }
    GroupState known = client.knownGroupState(chat);
    boolean knowsRemoval = refusal.problem().containsKey("reason");
    if (known == null) {
      // Decides by the stored invite link, since the device has not read the ops since the join.
      return !knowsRemoval && linkOf(chat).isPresent();
    }
    List<Hash> adds = ownAdds(chat, known);
    return !adds.isEmpty()
        && (!knowsRemoval || refusal.code().equals("not_member") && isAddMissing(chat, adds));
  }

  /// Returns the user's effective adds, and those that arrived as events before their ancestors.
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
                .filter(add -> !new History(ops, List.of(add), "").isComplete()))
        .toList();
  }

  /// Whether the node is missing the user's add. A lagging node may have an earlier removal, but
  /// not the add that followed.
  private boolean isAddMissing(Hash group, List<Hash> adds) {
    Hash create =
        client.knownGroupOps(group).stream()
            .filter(op -> op.type() == OpType.CREATE)
            .findFirst()
            .orElseThrow()
            .key();
    Set<Hash> missing =
        api.missing("ops", Stream.concat(Stream.of(create), adds.stream()).distinct().toList());
    // If even the create op is missing, the group has been purged.
    return missing.isEmpty() ? isMemberAgain(group) : !missing.contains(create);
  }

  /// Checks the membership again, since the add may have been re-uploaded after the refusal.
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

  /// Tries to rejoin a chat, and returns whether that succeeded.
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
      Bytes stored = replacedKey.read();
      Address replaced = stored.isEmpty() ? null : Address.of(stored.view());
      await(LinkClient.of(client.plain()).joinAgain(link.get(), this::isStillMember, replaced));
      return true;
    } catch (LinkRefusedException e) {
      // Keeps a link that the node does not know: it may be lost too, and return when members
      // re-upload their ops.
      if (e.reason() != LinkRefusedException.Reason.UNKNOWN) {
        forget(chat);
      }
      return false;
    }
  }

  /// Whether to rejoin a link's group as well. The user may have joined the network by it, and left
  /// the group since.
  private boolean isStillMember(Hash group) {
    GroupState known = client.knownGroupState(group);
    return linkOf(group).isPresent()
        && (known == null || known.membership(client.plain().address()).isMember());
  }
}
