package dev.parley.client.chat;

import static dev.parley.Wait.await;

import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.util.Comparator;
import java.util.List;

/// Lists the changes of a group as a client would describe them, oldest first.
public final class GroupUpdates {

  private GroupUpdates() {}

  public static List<GroupUpdate> seenBy(ChatClientImpl client, Hash group) {
    GroupState state = await(client.encrypted().groupState(group));
    List<MemberOp> ops = client.encrypted().knownGroupOps(group);
    return ops.stream()
        .sorted(Comparator.comparingLong(MemberOp::hlc))
        .flatMap(op -> GroupUpdate.of(op, state, ops, false).stream())
        .toList();
  }
}
