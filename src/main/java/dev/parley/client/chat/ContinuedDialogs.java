package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.client.Recipient;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Continues dialogs across a change of a user's signing key. To a node, the dialog with the new
/// key is a different chat. This class merges both into one conversation with one list of messages.
final class ContinuedDialogs {

  private final EncryptedClient client;
  private final DeviceMap map;

  ContinuedDialogs(EncryptedClient client, DeviceMap map) {
    this.client = client;
    this.map = map;
  }

  /// Accepts every key change in the chain from an old key to its successor. Blocks.
  void add(NewKey change, KeyChanges changes) {
    for (Address old = change.old(); !old.equals(change.key()); ) {
      Address next = changes.nextKey(old).orElseThrow();
      map.addNewKey(old, next, client.plain().nowMs());
      old = next;
    }
  }

  /// Whether the user has accepted this new key. Blocks.
  boolean contains(NewKey change) {
    return keysOf(change.key(), accepted()).contains(change.old());
  }

  /// Maps old keys to the successors that the user has accepted and the roster confirms. Blocks.
  Map<Address, Address> accepted() {
    Map<Address, Address> all = map.read().newKeys();
    all.entrySet()
        .removeIf(step ->
            !client.knownKeyChanges().nextKey(step.getKey()).equals(Optional.of(step.getValue())));
    return all;
  }

  /// The peer's key, and then the earlier ones, latest first.
  private static List<Address> keysOf(Address peer, Map<Address, Address> accepted) {
    List<Address> keys = new ArrayList<>(List.of(peer));
    for (int i = 0; i < keys.size(); i++) {
      for (Map.Entry<Address, Address> step : accepted.entrySet()) {
        if (step.getValue().equals(keys.get(i)) && !keys.contains(step.getKey())) {
          keys.add(step.getKey());
        }
      }
    }
    return keys;
  }

  /// A chat, and then the dialogs with the earlier keys of its peer, the latest first. Blocks.
  List<Recipient> partsOf(Recipient chat) {
    if (!(chat instanceof Recipient.Peer peer)
        || !map.read().newKeys().containsValue(peer.address())) {
      return List.of(chat);
    }
    // Refreshes the roster, since another device may have accepted a key that is unknown here.
    await(client.keyChanges().otherwiseEmpty());
    return keysOf(peer.address(), accepted()).stream().<Recipient>map(Recipient.Peer::new).toList();
  }

  /// Merges the pages of a continued dialog. Read positions come from the first part, the dialog
  /// with the current key.
  ///
  /// @param hasMoreParts whether the page was full before all parts were read
  static ReadResult<ChatPage> join(List<ReadResult<ChatPage>> parts, boolean hasMoreParts) {
    List<ChatPage> pages = parts.stream().map(ReadResult::page).toList();
    List<ChatMessage> all = pages.stream().flatMap(page -> page.all().stream()).toList();
    String next = pages.getLast().next();
    return new ReadResultImpl<>(
        new ChatPageImpl(
            all,
            pages.stream().flatMap(page -> page.rejected().stream()).toList(),
            next == null && hasMoreParts ? all.getLast().position().toString() : next,
            pages.getFirst().peerRead(),
            pages.getFirst().readPosition(),
            pages.stream().allMatch(ChatPage::hasAllChanges)),
        parts.getFirst().failure());
  }
}
