package dev.parley.protocol.membership;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Chunks;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.OpType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Authorizes the joins that invitations sign, after the admins' ops are resolved. Ops are
/// identified by their index in the graph.
final class LimitedResolver {

  private final GroupGraph graph;
  private final BitSet byAdmins;
  private final AncestorSets ancestorSets;

  /// All Adds of invitations and nodes; after resolution, only the authorized ones.
  private final SortedMap<Integer, LimitedAdd> adds = new TreeMap<>();

  /// For each key, the Adds that an op targeting that key may terminate.
  private final Map<Address, List<Integer>> terminableByTarget = new HashMap<>();

  /// For each Add: the ops that it permits.
  private final Map<Integer, List<Integer>> permitted = new HashMap<>();

  /// The earliest terminator of each terminated Add.
  private final Map<Integer, Integer> firstTerminators = new HashMap<>();

  /// Permitted ops that are unauthorized, because some terminator does not descend from them.
  private final BitSet invalidated = new BitSet();

  private final BitSet authorized = new BitSet();

  LimitedResolver(GroupGraph graph, BitSet byAdmins) {
    this.graph = graph;
    this.byAdmins = byAdmins;
    this.ancestorSets = new AncestorSets(graph);
    for (int op = 0; op < graph.size(); op++) {
      index(op);
    }
    List<Integer> terminators =
        byAdmins.stream().filter(op -> !terminatedBy(op).isEmpty()).boxed().toList();
    Chunks.of(terminators, AncestorSets.AT_ONCE).forEach(this::terminate);
    authorize();
  }

  /// Returns the authorized joins.
  BitSet authorized() {
    return authorized;
  }

  /// Returns the authorized Adds of invitations and nodes, oldest first. So far, only revocations
  /// by terminators are applied.
  SortedMap<Integer, LimitedAdd> adds() {
    return adds;
  }

  Map<Integer, Integer> firstTerminators() {
    return firstTerminators;
  }

  private void index(int op) {
    GroupOp it = graph.op(op);
    int[] named = graph.prev(op);
    LimitedAdd by = named.length == 1 && !byAdmins.get(op) ? adds.get(named[0]) : null;
    boolean isPermitted = by != null && by.permits(it);
    if (isPermitted) {
      permitted.computeIfAbsent(named[0], _ -> new ArrayList<>(1)).add(op);
    }
    LimitedAdd add = LimitedAdd.of(it, graph.op(0).kind(), graph.seniority(op), graph.time(op));
    if (add != null && (isPermitted || byAdmins.get(op))) {
      adds.put(op, add);
      Stream.concat(Stream.of(add.key()), add.makers().stream())
          .distinct()
          .forEach(key -> terminableByTarget.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(op));
    }
  }

  /// Returns the Adds that an admin's op terminates if it descends from them.
  private List<Integer> terminatedBy(int op) {
    GroupOp it = graph.op(op);
    boolean mayEnd = it.type() == OpType.REMOVE || it.isRevoking();
    List<Integer> about =
        mayEnd ? terminableByTarget.getOrDefault(it.target(), List.of()) : List.of();
    return about.stream()
        .filter(add -> add < op && requireNonNull(adds.get(add)).isTerminatedBy(it))
        .toList();
  }

  private void terminate(List<Integer> terminators) {
    List<List<Integer>> ended = terminators.stream().map(this::terminatedBy).toList();
    ancestorSets.mark(
        terminators, ended.stream().mapToInt(some -> some.getFirst()).min().orElseThrow());
    for (int i = 0; i < terminators.size(); i++) {
      for (int add : ended.get(i)) {
        if (ancestorSets.isBefore(add, i)) {
          firstTerminators.merge(add, terminators.get(i), this::earlier);
          for (int op : permitted.getOrDefault(add, List.of())) {
            invalidated.set(op, invalidated.get(op) || !ancestorSets.isBefore(op, i));
          }
        }
      }
    }
  }

  private int earlier(int one, int other) {
    return GroupOp.EARLIEST_FIRST.compare(graph.op(one), graph.op(other)) < 0 ? one : other;
  }

  private void authorize() {
    for (Iterator<Map.Entry<Integer, LimitedAdd>> all = adds.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<Integer, LimitedAdd> entry = all.next();
      int index = entry.getKey();
      // An op descends from the Add that permits it, so this Add's authorization is already
      // decided.
      if (!byAdmins.get(index) && !authorized.get(index)) {
        all.remove();
        firstTerminators.remove(index);
        continue;
      }
      LimitedAdd add = entry.getValue();
      for (int op : permitted.getOrDefault(index, List.of())) {
        if (!invalidated.get(op)) {
          authorized.set(op);
          add = add.usedAt(graph.time(op));
        }
      }
      Integer end = firstTerminators.get(index);
      entry.setValue(end == null ? add : add.revokedAt(graph.time(end), true));
    }
  }
}
