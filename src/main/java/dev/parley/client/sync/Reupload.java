package dev.parley.client.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.Recipient;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.store.SignedCopies;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.json.ReuploadJson;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Re-uploads records that a node is missing, for example after a restore from a backup: the ops on
/// this device, the user's own recent messages, and the deletes in her groups if she is an admin.
/// Thread-safe.
final class Reupload {

  /// The error codes of permanent rejections, after which a record is not offered again.
  private static final Set<String> FINAL = Set.of("purged", "erased", "expired", "malformed");

  private static final int BATCH = 1_000;

  private final DeviceSync sync;
  private final EncryptedClient client;
  private final Address self;

  Reupload(DeviceSync sync) {
    this.sync = sync;
    this.client = sync.client;
    this.self = client.plain().address();
  }

  /// Re-uploads the missing records of all chats. Returns false if some were rejected and should be
  /// retried.
  synchronized boolean offerAll() {
    List<Hash> groups = new ArrayList<>();
    // The roster comes first, since the authorization of all other records depends on it.
    Optional.ofNullable(client.knownNetwork()).ifPresent(groups::add);
    sync.storage.chats().all().stream()
        .filter(chat -> chat.kind != ChatKind.DM)
        .forEach(chat -> groups.add(chat.recipient.chat(self)));
    boolean opsAccepted = offerOps(groups);
    return offerMessages(null) && opsAccepted;
  }

  /// Re-uploads the records of one chat in which the node has lost messages. Best-effort, so that
  /// reads still succeed.
  synchronized void offer(Recipient chat) {
    try {
      if (chat instanceof Recipient.Group group) {
        offerOps(List.of(group.chat()));
      }
      offerMessages(chat.chat(self));
    } catch (ApiException | UnreachableException | UntrustedResponseException e) {
      LoggerFactory.getLogger(DeviceSync.class).debug("Re-upload failed: {}", e.toString());
    }
  }

  private boolean offerOps(List<Hash> groups) {
    List<Hash> ids =
        groups.stream()
            .flatMap(group -> client.knownGroupOps(group).stream())
            .map(MemberOp::key)
            .toList();
    Set<Hash> missing = sync.api.missing("ops", ids);
    boolean allAccepted = true;
    for (Hash group : missing.isEmpty() ? List.<Hash>of() : groups) {
      List<MemberOp> missingOps =
          client.knownGroupOps(group).stream().filter(op -> missing.contains(op.key())).toList();
      if (!missingOps.isEmpty()) {
        List<List<JsonObject>> units =
            OpsToReupload.of(
                    requireNonNull(client.knownGroupState(group)), missingOps, isAdminOf(group))
                .stream()
                .map(Reupload::toJson)
                .toList();
        allAccepted &= FINAL.containsAll(sync.api.reupload("ops", units).values());
      }
    }
    return allAccepted;
  }

  private static List<JsonObject> toJson(List<MemberOp> ops) {
    return ops.stream().map(op -> JsonTrees.of(ReuploadJson::writeOp, op)).toList();
  }

  private boolean isAdminOf(Hash group) {
    GroupState state = client.knownGroupState(group);
    return state != null && state.membership(self).isAdmin();
  }

  /// @param chat null for all chats
  private boolean offerMessages(@Nullable Hash chat) {
    SignedCopies signed = sync.storage.signed();
    boolean allAccepted = true;
    for (List<Message> copies = signed.after(chat, null, BATCH);
        !copies.isEmpty();
        copies = signed.after(chat, copies.getLast(), BATCH)) {
      Map<Recipient, List<Message>> byChat =
          copies.stream()
              .filter(copy -> copy.author().equals(self) || isAdminOf(copy.chat()))
              .collect(Collectors.groupingBy(copy -> Recipient.of(copy, self)));
      byChat.keySet().removeIf(one -> sync.storage.chats().get(one).isRemoved);
      Set<Hash> missing =
          sync.api.missing(
              "messages",
              byChat.values().stream().flatMap(List::stream).map(Message::key).toList());
      for (List<Message> own : byChat.values()) {
        allAccepted &= offerMessages(own, missing);
      }
    }
    return allAccepted;
  }

  private boolean offerMessages(List<Message> copies, Set<Hash> missing) {
    SignedCopies signed = sync.storage.signed();
    // Checks that each copy is still stored, since the user may have deleted its text meanwhile.
    List<List<JsonObject>> units =
        copies.stream()
            .filter(copy -> missing.contains(copy.key()) && signed.has(copy))
            .map(copy -> List.of(JsonTrees.of(ReuploadJson::writeMessage, copy)))
            .toList();
    Map<Hash, String> refused = sync.api.reupload("messages", units);

    sync.storage.write(() -> {
      for (Message copy : copies) {
        if (FINAL.contains(refused.getOrDefault(copy.key(), ""))) {
          signed.remove(copy);
        }
        signed.setRefused(copy, refused.containsKey(copy.key()));
      }
      return null;
    });

    return FINAL.containsAll(refused.values());
  }
}
