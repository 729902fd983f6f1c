package dev.parley.node.http.operator;

import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.ReplayGuard;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.codec.JsonWriter;
import java.time.InstantSource;

/// Access control for the operator endpoints.
public final class OperatorAccess {

  private final Operators operators;
  private final ReplayGuard repeats;
  private final InstantSource clock;

  public OperatorAccess(Operators operators, ReplayGuard repeats, InstantSource clock) {
    this.operators = operators;
    this.repeats = repeats;
    this.clock = clock;
  }

  /// Like [#admits], with replay protection: for requests that change something.
  boolean admitsOnce(AuthenticatedCall call) {
    if (!admits(call)) {
      return false;
    }
    repeats.take(call, clock.millis());
    return true;
  }

  /// Like [#admits], but requires the operator key of the commands on the node's own machine.
  public boolean admitsMachine(AuthenticatedCall call) {
    if (!admits(call)) {
      return false;
    }
    if (operators.isMachine(call.user())) {
      return true;
    }
    HttpError error =
        HttpError.because(
            ErrorCode.NOT_OPERATOR, "only a command with the node's data directory may do this");
    call.refuse(error, error.open().field("claimable", false).end());
    return false;
  }

  /// Whether the caller is an operator; otherwise responds with the error.
  boolean admits(AuthenticatedCall call) {
    call.validateQuery();
    if (call.exchange().isOfOperator() || operators.contains(call.user())) {
      return true;
    }
    boolean open = operators.isOpen();
    HttpError error =
        HttpError.because(
            ErrorCode.NOT_OPERATOR,
            open
                ? "enter the code that the node printed when it started"
                : "this is for the admins of a private network, and for the addresses in the setting"
                    + " `operators`");
    JsonWriter json = error.open().field("claimable", open).end();
    call.refuse(error, json);
    return false;
  }
}
