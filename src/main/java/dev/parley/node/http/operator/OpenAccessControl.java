package dev.parley.node.http.operator;

import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.protocol.Address;

/// Access control for a local or open node: admits every user whom no operator has blocked.
public final class OpenAccessControl implements AccessControl {

  private final BlockedUsers blocked;
  private final Operators operators;
  private final WriteLimit writes;

  public OpenAccessControl(BlockedUsers blocked, Operators operators, WriteLimit writes) {
    this.blocked = blocked;
    this.operators = operators;
    this.writes = writes;
  }

  @Override
  public void enter(AuthenticatedCall call, Runnable handler) {
    Address user = call.user();
    if (blocked.contains(user) && !operators.contains(user)) {
      throw HttpError.because(ErrorCode.BLOCKED, "the operator has blocked you at this node");
    }
    writes.charge(call);
    handler.run();
  }
}
