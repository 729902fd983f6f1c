package dev.parley.client.groups;

import dev.parley.base.BoundedMap;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Verifies op ids from a node before the user signs them: an op with a missing ancestor never
/// takes effect. Only unknown ancestors are downloaded, so a flood of joins adds no cost.
/// Thread-safe.
final class OpVerifier {

  private static final int CACHED = 16_384;
  private static final int PAGE = 500;

  /// Limits the ids in a query, to keep the HTTP request line short.
  private static final int IDS_PER_REQUEST = 50;

  /// The maximum number of consecutive downloads without progress. Retries help because a load
  /// balancer may pick a node that does not have an op yet.
  private static final int ATTEMPTS = 3;

  private record OpId(Hash chat, Hash id) {}

  private final SignedRequests requests;
  private final GroupMode mode;

  /// The ops that are verified together with all their ancestors.
  private final Set<OpId> complete =
      Collections.synchronizedSet(Collections.newSetFromMap(new BoundedMap<>(CACHED)));

  OpVerifier(SignedRequests requests, GroupMode mode) {
    this.requests = requests;
    this.mode = mode;
  }

  /// Records a stored op of the user, whose ancestors were verified before it was signed.
  void trust(MemberOp op) {
    complete.add(new OpId(op.chat(), op.key()));
  }

  /// Returns the ids. Fails unless they and all their ancestors are signed ops of the chat.
  Future<List<Hash>> verify(Hash chat, List<Hash> ids) {
    if (ids.stream().allMatch(id -> complete.contains(new OpId(chat, id)))) {
      return Future.succeededFuture(ids);
    }
    Future<List<MemberOp>> known = mode.known(chat);
    Walk walk = new Walk(chat, ids);
    return known
        .compose(ops -> requests.compute(() -> walk.visit(ops)))
        .compose(_ -> walk.downloadMissing())
        .map(ids);
  }

  private final class Walk {
    private final Hash chat;
    private final Map<Hash, MemberOp> available = new HashMap<>();
    private final Set<Hash> visited = new LinkedHashSet<>();
    private final Set<Hash> missing;
    private final List<MemberOp> downloaded = new ArrayList<>();
    private int limit = 1;
    private int attempts = ATTEMPTS;

    Walk(Hash chat, List<Hash> ids) {
      this.chat = chat;
      this.missing = new LinkedHashSet<>(ids);
    }

    /// Continues the walk with more verified ops, and returns whether it has advanced.
    boolean visit(List<MemberOp> ops) {
      ops.forEach(op -> available.put(op.key(), op));
      int before = visited.size();
      Deque<Hash> queue = new ArrayDeque<>(missing);
      missing.clear();
      while (!queue.isEmpty()) {
        Hash id = queue.remove();
        MemberOp op = available.get(id);
        if (complete.contains(new OpId(chat, id))) {
          visited.add(id);
        } else if (op == null) {
          missing.add(id);
        } else if (visited.add(id)) {
          queue.addAll(op.prev());
        }
      }
      return visited.size() > before;
    }

    Future<Void> downloadMissing() {
      if (missing.isEmpty()) {
        return finish();
      }
      if (attempts == 0 || downloaded.size() > GroupClientImpl.MAX_OPS) {
        throw new UntrustedResponseException(
            "it names changes to the group that it withholds; try again later, or at another node");
      }
      List<String> ids = missing.stream().limit(IDS_PER_REQUEST).map(Hash::toHex).toList();
      // The page size grows along a chain of unknown ops. A full batch of ids consists of joins,
      // which have few ancestors.
      limit =
          ids.size() == IDS_PER_REQUEST
              ? IDS_PER_REQUEST
              : Math.min(PAGE, Math.max(ids.size(), 4 * limit));
      return requests
          .get(
              "/groups/" + chat + "/ops?limit=" + limit + "&ancestors_of=" + String.join(",", ids),
              json -> ResponseReader.plainOps(json, chat))
          .compose(ops -> {
            ops.stream().filter(op -> !available.containsKey(op.key())).forEach(downloaded::add);
            attempts = visit(ops) ? ATTEMPTS : attempts - 1;
            return downloadMissing();
          });
    }

    /// Stores the downloaded ancestors, without which the user's op would have no effect locally.
    private Future<Void> finish() {
      return mode.keep(downloaded)
          .andThen(result -> {
            if (result.succeeded()) {
              visited.stream().limit(CACHED).forEach(id -> complete.add(new OpId(chat, id)));
            }
          });
    }
  }
}
