package dev.parley.node.http.operator;

import dev.parley.node.http.authentication.Authenticator;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.AccessControl;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.protocol.Address;
import java.util.function.Consumer;

/** Access control for a local or open node: admits every user whom no operator has blocked. */
public final class OpenAccessControl implements AccessControl {

  private final BlockedUsers blocked;
  private final Operators operators;
  private final WriteLimit writes;
  private final Authenticator authenticator;

  public OpenAccessControl(
      BlockedUsers blocked, Operators operators, WriteLimit writes, Authenticator authenticator) {
    this.blocked = blocked;
    this.operators = operators;
    this.writes = writes;
    this.authenticator = authenticator;
  }

  @Override
  public void enter(HttpCall call, Consumer<HttpCall> endpoint) {
    Address user = call.credentials().user();
    if (blocked.contains(user) && !operators.contains(user)) {
      // Authenticate first, so that the block list is not disclosed to others.
      authenticator.verifyOnly(call, endpoint);
      throw HttpError.because(ErrorCode.BLOCKED, "the operator has blocked you at this node");
    }
    writes.charge(call);
    endpoint.accept(call);
  }
}
