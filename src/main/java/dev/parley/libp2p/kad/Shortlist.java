package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.kad.Candidate.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The candidates of a lookup, closest first. Its front is the k closest eligible ones, which
/// excludes failed candidates, those from distrusted sources only, and those beyond the subnet
/// limit.
final class Shortlist {

  /// At most this multiple of k candidates wait for a query.
  private static final int DEPTH = 8;

  private final int k;
  private final int perNeighbourhood;
  private final NavigableMap<KademliaKey, Candidate> candidates;

  Shortlist(KademliaKey target, int k, int perNeighbourhood) {
    this.k = k;
    this.perNeighbourhood = perNeighbourhood;
    this.candidates = new TreeMap<>(target::compareDistances);
  }

  int size() {
    return candidates.size();
  }

  @Nullable Candidate get(KademliaKey key) {
    return candidates.get(key);
  }

  /// Adds a candidate; if the list is full, the farthest one is removed.
  void add(Candidate candidate) {
    candidates.put(candidate.key, candidate);
    if (countWaiting() > DEPTH * k) {
      removeFarthestWaiting();
    }
  }

  private int countWaiting() {
    int count = 0;
    for (Candidate candidate : candidates.values()) {
      count += candidate.state == State.HEARD_OF ? 1 : 0;
    }
    return count;
  }

  private void removeFarthestWaiting() {
    for (Candidate candidate : candidates.descendingMap().values()) {
      if (candidate.state == State.HEARD_OF) {
        candidates.remove(candidate.key);
        return;
      }
    }
  }

  /// The next candidate to query: the closest one on the path with the fewest running queries.
  @Nullable Candidate next() {
    List<Candidate> front = front();
    Candidate next = null;
    int fewest = Integer.MAX_VALUE;
    for (Candidate candidate : front) {
      if (candidate.state == State.HEARD_OF) {
        int asked = asked(front, candidate.path);
        if (asked < fewest) {
          next = candidate;
          fewest = asked;
        }
      }
    }
    return next;
  }

  private static int asked(List<Candidate> front, int path) {
    int asked = 0;
    for (Candidate candidate : front) {
      asked += candidate.path == path && candidate.state == State.ASKED ? 1 : 0;
    }
    return asked;
  }

  /// Whether the k closest eligible candidates have all responded.
  boolean isComplete() {
    for (Candidate candidate : front()) {
      if (candidate.state != State.ANSWERED) {
        return false;
      }
    }
    return true;
  }

  /// The closest candidates that responded.
  List<Candidate> answered() {
    return front(candidate -> candidate.state == State.ANSWERED);
  }

  private List<Candidate> front() {
    return front(Shortlist::mayCount);
  }

  private static boolean mayCount(Candidate candidate) {
    return switch (candidate.state) {
      case HEARD_OF -> !candidate.hasOnlyDistrustedSources();
      case ASKED, ANSWERED -> true;
      case FAILED -> false;
    };
  }

  private List<Candidate> front(Predicate<Candidate> passes) {
    List<Candidate> front = new ArrayList<>(k);
    Map<IpNetwork, Integer> crowds = new HashMap<>();
    for (Candidate candidate : candidates.values()) {
      if (front.size() == k) {
        break;
      }
      if (passes.test(candidate) && !isCrowded(candidate.subnet, crowds)) {
        front.add(candidate);
      }
    }
    return front;
  }

  private boolean isCrowded(@Nullable IpNetwork where, Map<IpNetwork, Integer> crowds) {
    return where != null && crowds.merge(where, 1, Integer::sum) > perNeighbourhood;
  }
}
