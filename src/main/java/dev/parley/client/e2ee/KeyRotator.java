package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.Chunks;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Performs key rotation: creates a chat key, and grants it to every reader who has a public key.
/// The caller must hold the chat's lock.
final class KeyRotator {

  private static final int GRANT_BATCH_SIZE = 4;
  private static final int MAX_UNFINISHED = 64;

  private final ParleyClientImpl client;
  private final Contacts contacts;
  private final Keyrings keyrings;

  /// Interrupted rotations. The next attempt resumes with the same key, if that is still current.
  private final Map<Hash, Rotation> unfinished =
      Collections.synchronizedMap(new BoundedMap<>(MAX_UNFINISHED));

  private static final class Rotation {

    final ChatKey key;
    final Set<Address> granted = ConcurrentHashMap.newKeySet();
    volatile @Nullable Hash lastGrant;

    Rotation(ChatKey key) {
      this.key = key;
    }
  }

  KeyRotator(ParleyClientImpl client, Contacts contacts, Keyrings keyrings) {
    this.client = client;
    this.contacts = contacts;
    this.keyrings = keyrings;
  }

  StoredKey make(
      Audiences.Destination to, boolean isShared, WriteConcern concern, long retentionMs) {
    Audience audience = to.audience();
    Map<Address, Bytes> publicKeys = contacts.refreshReaders(audience.chat(), audience.readers());
    Rotation rotation = begin(audience, isShared, retentionMs);
    List<Address> left =
        publicKeys.keySet().stream().filter(user -> !rotation.granted.contains(user)).toList();
    for (List<List<Address>> atOnce :
        Chunks.of(Chunks.of(left, Limits.DIRECTIVE_ENTRIES), GRANT_BATCH_SIZE)) {
      List<Future<Void>> grants = new ArrayList<>();
      for (List<Address> readers : atOnce) {
        grants.add(
            client.procedures().start(() -> grant(to, rotation, readers, publicKeys, concern)));
      }
      await(Future.join(grants));
    }
    return finish(to, rotation);
  }

  /// Starts or resumes a rotation. A new key is persisted before it is granted to anybody.
  private Rotation begin(Audience audience, boolean isShared, long retentionMs) {
    long nowMs = client.nowMs();
    Rotation earlier = unfinished.get(audience.chat());
    if (earlier != null && Keyring.isCurrent(earlier.key, audience, isShared, nowMs, retentionMs)) {
      return earlier;
    }
    Rotation rotation =
        new Rotation(ChatKey.random(requireNonNull(audience.state(isShared)), nowMs, isShared));
    keyrings.update(audience.chat(), ring -> ring.add(rotation.key, client.address(), null, null));
    unfinished.put(audience.chat(), rotation);
    return rotation;
  }

  private void grant(
      Audiences.Destination to,
      Rotation rotation,
      List<Address> readers,
      Map<Address, Bytes> publicKeys,
      WriteConcern concern) {
    Draft draft = seal(to.audience(), rotation.key, readers, publicKeys).orElse(null);
    if (draft != null) {
      rotation.lastGrant = await(client.send(to.to(), draft, concern, to.conditions())).key();
      rotation.granted.addAll(Drafts.directive(draft).to());
    }
  }

  private Optional<Draft> seal(
      Audience audience, ChatKey key, List<Address> readers, Map<Address, Bytes> publicKeys) {
    Optional<Draft> sealed =
        new KeyGrant(audience.removals(), List.of(key))
            .seal(
                audience.chat(),
                client.address(),
                readers.stream().collect(Collectors.toMap(user -> user, publicKeys::get)));
    List<Address> reached = sealed.map(draft -> Drafts.directive(draft).to()).orElse(List.of());
    contacts.markKeyless(readers.stream().filter(user -> !reached.contains(user)).toList());
    return sealed;
  }

  private StoredKey finish(Audiences.Destination to, Rotation rotation) {
    Hash chat = to.audience().chat();
    Hash id = rotation.key.id(chat);
    unfinished.remove(chat);
    if (to.to() instanceof Recipient.Peer peer && !rotation.granted.contains(peer.address())) {
      throw new NoEncryptionException(peer.address());
    }
    return requireNonNull(
        keyrings
            .update(
                chat,
                ring -> {
                  ring.add(rotation.key, client.address(), null, null).grant = rotation.lastGrant;
                  ring.note(new Keyring.Use(id, client.address()), to.audience());
                })
            .keys
            .get(id));
  }
}
