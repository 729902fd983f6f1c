package dev.parley.bus;

import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import java.util.List;

/**
 * A page of a group's ops, in the order in which they became relevant to clients at this node.
 *
 * @param heads the ops that the next op must name
 * @param next the number of the last op if there are more, 0 at the end
 */
public record GroupOpsPage(List<Hash> heads, List<MemberOp> ops, long next) {

  public GroupOpsPage {
    heads = List.copyOf(heads);
    ops = List.copyOf(ops);
  }
}
