package dev.parley.client;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signed;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Signs the first ops of a new group; each one references the previous one. */
final class FoundingOps {

  private final SignedRequests requests;
  private final List<MemberOp> ops = new ArrayList<>();

  FoundingOps(SignedRequests requests) {
    this.requests = requests;
  }

  Future<List<MemberOp>> sign(Function<Signed, MemberOp> create, Map<Address, Role> members) {
    Future<Void> chain = signNext(create);
    for (Map.Entry<Address, Role> member : members.entrySet()) {
      chain = chain.compose(done -> signNext(signed -> add(member, signed)));
    }
    return chain.map(ops);
  }

  private Future<Void> signNext(Function<Signed, MemberOp> content) {
    return requests.sign(content).onSuccess(ops::add).mapEmpty();
  }

  private MemberOp add(Map.Entry<Address, Role> member, Signed signed) {
    MemberOp last = ops.get(ops.size() - 1);
    return MemberOp.of(
        last.chat(),
        member.getKey(),
        OpType.ADD,
        member.getValue(),
        last.kind(),
        Bytes.EMPTY,
        "",
        List.of(last.key()),
        signed);
  }
}
