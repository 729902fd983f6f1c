package dev.parley.node.replication.roster;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.NodeIdentity;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the identities of the roster's nodes, and keeps this node's own one current.
final class NodeIdentities {

  private static final Logger LOG = LoggerFactory.getLogger(NodeIdentities.class);

  /// The number of identities read per refresh. A larger network is read in rotation.
  private static final int PAGE = 64;

  private static final int PAGE_BYTES = 1 << 20;

  /// An identity that a node has signed with its own key. Its URL is the last of the addresses.
  record Published(Identity identity, PeerId peer, List<Multiaddr> addresses) {}

  private final JoinContext context;
  private final OwnAddresses own;
  private final Map<Address, Published> published = new LinkedHashMap<>();
  private int next;
  private boolean busy;
  private boolean isOwnCurrent;

  NodeIdentities(JoinContext context, OwnAddresses own) {
    this.context = context;
    this.own = own;
  }

  Collection<Published> all() {
    return published.values();
  }

  /// Whether the last refresh had nothing to publish.
  boolean isOwnCurrent() {
    return isOwnCurrent;
  }

  /// Reads the store again, and publishes this node's identity if the stored one is outdated.
  void refresh() {
    if (busy) {
      return;
    }
    busy = true;
    List<Address> nodes = context.nodes().all();
    published.keySet().retainAll(Set.copyOf(nodes));
    int first = next < nodes.size() ? next : 0;
    next = Math.min(nodes.size(), first + PAGE);
    List<Address> page = nodes.subList(first, next);
    context
        .store()
        .records(Domain.IDENTITY, page.stream().map(Ids::identity).toList(), PAGE_BYTES)
        .compose(found -> read(found, page.contains(context.nodes().self())))
        .onFailure(failure -> LOG.debug("the list of nodes is not current: {}", failure.toString()))
        .onComplete(_ -> busy = false);
  }

  private Future<?> read(List<byte[]> records, boolean withOwn) {
    Identity stored = null;
    for (byte[] record : records) {
      Identity identity = (Identity) RecordCodec.decode(Domain.IDENTITY, record);
      if (identity.author().equals(context.nodes().self())) {
        stored = identity;
      } else {
        remember(identity);
      }
    }
    return withOwn && own.options().url().isComplete() ? publish(stored) : Future.succeededFuture();
  }

  private void remember(Identity identity) {
    Published known = published.get(identity.author());
    if (known != null && known.identity().compareVersion(identity) == 0) {
      return;
    }
    NodeId node = Signatures.nodeOf(identity);
    if (node != null) {
      NodeIdentity said = NodeIdentity.decode(identity.blob());
      List<Multiaddr> addresses =
          Stream.concat(said.addresses().stream(), Stream.ofNullable(said.url()))
              .flatMap(NodeIdentities::parse)
              .toList();
      published.put(identity.author(), new Published(identity, PeerId.of(node.view()), addresses));
    }
  }

  private static Stream<Multiaddr> parse(String text) {
    try {
      return Stream.of(Multiaddr.parseOrUrl(text));
    } catch (MalformedException _) {
      return Stream.empty();
    }
  }

  private Future<?> publish(@Nullable Identity stored) {
    List<String> addresses = own.published().stream().map(Multiaddr::toString).toList();
    String url = Objects.toString(own.publishedUrl(), null);
    Bytes blob = new NodeIdentity(own.options().name(), url, addresses).encode();
    NodeId node = NodeId.of(context.host().peerId().bytes());
    long now = context.verifier().nowMs();
    isOwnCurrent =
        stored != null && stored.blob().equals(blob) && stored.signed().origin().equals(node);
    // Publish only when the clock has passed the stored identity's time, since an older identity
    // would not replace it.
    if (isOwnCurrent || stored != null && stored.signed().originTs() >= now) {
      return Future.succeededFuture();
    }
    SigningKey key = SigningKey.of(context.host().key().secret());
    Function<Signature, Identity> signed =
        signature ->
            Identity.of(
                blob, new Signed(key.address(), now, node, SigningString.PLAIN, signature, 0));
    byte[] text = SigningString.ofRecord(signed.apply(Signed.UNSIGNED));
    return context.store().publish(signed.apply(key.sign(SigningString.PLAIN, text)));
  }
}
