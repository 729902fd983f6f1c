package dev.parley.host;

import dev.parley.node.http.api.MessageBody;
import dev.parley.node.http.api.OpsBody;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Guard;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.roster.JoinBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Makes a user's key work only together with her session, so that the application's logout revokes
/// it. Requests without a signature pass: they store nothing, and show nothing private.
final class SessionGuard implements Guard {

  private final Sessions sessions;
  private final Roster roster;
  private final RecordPolicy policy;
  private final Duration streamLifetime;

  /// @param streamLifetime how long an event stream can outlive its session
  SessionGuard(Sessions sessions, Roster roster, RecordPolicy policy, Duration streamLifetime) {
    this.sessions = sessions;
    this.roster = roster;
    this.policy = policy;
    this.streamLifetime = streamLifetime;
  }

  @Override
  public void enter(AuthenticatedCall call, Runnable handler) {
    switch (call.endpoint()) {
      case INVITATION -> requireLinkForNodes(call, call.user(), handler);
      case JOIN -> requireLinkForNodes(call, JoinBody.read(call).link(), handler);
      default -> requireSession(call, () -> enterAsUser(call, handler));
    }
  }

  /// Lets another instance join, which has no session.
  private void requireLinkForNodes(AuthenticatedCall call, Address link, Runnable handler) {
    call.then(
        roster.isLinkForNodes(link),
        isForNodes -> {
          if (!isForNodes) {
            throw HttpError.because(
                ErrorCode.NOT_INVITED,
                "this is no link for a node of this network, and people join through the application");
          }
          handler.run();
        });
  }

  private void requireSession(AuthenticatedCall call, Runnable next) {
    sessions
        .userOf(call.routing())
        .onFailure(_ -> call.exchange().fail(Sessions.outage()))
        .onSuccess(user ->
            call.run(() -> {
              if (user.map(HostedAccount::address).equals(Optional.of(call.user()))) {
                next.run();
              } else {
                HostRouter.askForLogin(call.response());
                call.exchange().abandon();
              }
            }));
  }

  private void enterAsUser(AuthenticatedCall call, Runnable handler) {
    call.then(
        isAllowed(call),
        isAllowed -> {
          if (!isAllowed) {
            throw HttpError.because(
                ErrorCode.NOT_ADMIN,
                "the application manages its network and the members of its groups, and accepts no renewals of pins");
          }
          handler.run();
        });
  }

  /// Applies the [RecordPolicy] to the endpoints whose new records can break it.
  private Future<Boolean> isAllowed(AuthenticatedCall call) {
    return switch (call.endpoint()) {
      case OPS -> {
        List<MemberOp> ops =
            OpsBody.read(call.body(), call.chatParameter(), call.user(), call.credentials().node())
                .ops();
        yield policy.allowed(call.user(), ops).map(test -> ops.stream().allMatch(test));
      }
      case LEAVE -> policy.isManaged(call.chatParameter()).map(isManaged -> !isManaged);
      case SEND_TO_GROUP ->
          Future.succeededFuture(MessageBody.ofMessage(call.body()).type() != RecordPolicy.RENEWAL);
      default -> Future.succeededFuture(true);
    };
  }

  @Override
  public Duration streamLifetime() {
    return streamLifetime;
  }

  @Override
  public Future<Predicate<SignedRecord>> mayReupload(
      AuthenticatedCall call, List<SignedRecord> records) {
    return policy.allowed(call.user(), records);
  }
}
