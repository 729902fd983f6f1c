package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import java.nio.charset.StandardCharsets;

/**
 * Notices that a node has lost a join of the user, and tries the link again by which she came. If
 * that has ended, the device of an admin can hand her join back. Thread-safe.
 */
final class LostJoins {

  private final EncryptedClient client;
  private final DeviceStore links;

  LostJoins(EncryptedClient client, ChatStorage storage) {
    this.client = client;
    this.links = storage.document("links");
  }

  /** Keeps the link by which the user has joined a group or the network. */
  void remember(Hash chat, JoinLink link) {
    links.child(chat.toHex()).update(old -> Bytes.of(link.url().getBytes(StandardCharsets.UTF_8)));
  }

  /** Somebody who was removed must not come back because a later restore has forgotten that. */
  void forget(Hash chat) {
    links.child(chat.toHex()).update(old -> Bytes.EMPTY);
  }

  /** Whether the node knows of no removal, although the user's ops say that she is in. */
  boolean isLost(Hash chat, ApiException refusal) {
    GroupState known = client.knownGroupState(chat);
    return known != null
        && known.membership(client.plain().address()).isMember()
        && !refusal.problem().containsKey("reason");
  }

  /** Returns whether the user is in again. */
  boolean tryLink(Hash chat) {
    Bytes link = links.child(chat.toHex()).read();
    if (link.isEmpty()) {
      return false;
    }
    try {
      await(
          LinkClient.of(client.plain())
              .join(JoinLink.parse(new String(link.view(), StandardCharsets.UTF_8))));
      return true;
    } catch (LinkRefusedException e) {
      // An unknown link may be lost too, and come back with the ops that the members hand back.
      if (e.reason() != LinkRefusedException.Reason.UNKNOWN) {
        forget(chat);
      }
      return false;
    }
  }
}
