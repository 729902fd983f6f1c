package dev.parley.node.push;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Counts subscriptions by the network that they came from, to share a full node fairly: first
/// among providers, then among the sites of one provider. Not thread-safe.
final class NetworkShares {

  /// A subscription's source network and sequence number.
  record Place(ClientNetwork network, long number) {}

  private static final class Provider {
    final Map<String, NavigableMap<Long, Subscription>> sites = new HashMap<>();
    int size;

    NavigableMap<Long, Subscription> largestSite() {
      return Collections.max(sites.values(), Comparator.comparingInt(Map::size));
    }
  }

  private final Map<String, Provider> providers = new HashMap<>();
  private long lastNumber;

  Place add(ClientNetwork network, Subscription subscription) {
    Provider provider = providers.computeIfAbsent(network.provider(), _ -> new Provider());
    provider
        .sites
        .computeIfAbsent(network.site(), _ -> new TreeMap<>())
        .put(++lastNumber, subscription);
    provider.size++;
    return new Place(network, lastNumber);
  }

  void remove(Place place) {
    ClientNetwork network = place.network();
    Provider provider = providers.get(network.provider());
    Map<Long, Subscription> site =
        requireNonNull(requireNonNull(provider).sites.get(network.site()));
    site.remove(place.number());
    if (site.isEmpty()) {
      provider.sites.remove(network.site());
    }
    if (--provider.size == 0) {
      providers.remove(network.provider());
    }
  }

  /// The subscription to evict for one from this network: the newest of the largest network. Null
  /// if that network would then have fewer than this one.
  @Nullable Subscription toEvictFor(ClientNetwork network) {
    Provider largest =
        Collections.max(providers.values(), Comparator.comparingInt(one -> one.size));
    Provider own = providers.get(network.provider());
    if (largest.size > (own == null ? 0 : own.size) + 1) {
      return largest.largestSite().lastEntry().getValue();
    }
    if (own == null) {
      return null;
    }
    NavigableMap<Long, Subscription> largestSite = own.largestSite();
    Map<Long, Subscription> ownSite = own.sites.get(network.site());
    boolean hasMore = largestSite.size() > (ownSite == null ? 0 : ownSite.size()) + 1;
    return hasMore ? largestSite.lastEntry().getValue() : null;
  }
}
