package dev.parley.host;

import dev.parley.base.async.AsyncLoop;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Guard;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.roster.JoinBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes a user's key work only together with her session, so that the application's logout revokes
 * it. Requests without a signature pass: they store nothing, and show nothing private.
 */
final class SessionGuard implements Guard {

  private final Sessions sessions;
  private final Roster roster;
  private final Hash network;
  private final Address application;
  private final Duration streamLifetime;

  /**
   * @param streamLifetime how long an event stream can outlive its session
   */
  SessionGuard(
      Sessions sessions,
      Roster roster,
      Hash network,
      Address application,
      Duration streamLifetime) {
    this.sessions = sessions;
    this.roster = roster;
    this.network = network;
    this.application = application;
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

  /** Lets another instance join, which has no session. */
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
        .onFailure(failure -> call.exchange().fail(Sessions.outage()))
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
    boolean sendsOps = call.endpoint() == Endpoint.OPS || call.endpoint() == Endpoint.LEAVE;
    if (sendsOps && call.chatParameter().equals(network)) {
      // A user's leave would be final, and could name another user's stolen key as its successor.
      throw HttpError.because(
          ErrorCode.NOT_ADMIN, "only the application changes who is in the network");
    }
    if (call.endpoint() == Endpoint.EVENTS) {
      limitLifetime(call);
    }
    handler.run();
  }

  /**
   * Ends an event stream after a while. The client resumes it with a new request, by its cursor.
   */
  private void limitLifetime(AuthenticatedCall call) {
    Vertx vertx = call.routing().vertx();
    long timer = vertx.setTimer(streamLifetime.toMillis(), expired -> call.response().end());
    call.exchange().onClose(() -> vertx.cancelTimer(timer));
  }

  /**
   * Allows only known signers, instead of refusing users: a node that lags, or was restored, takes
   * a user's key for that of a stranger.
   */
  @Override
  public Future<Predicate<SignedRecord>> mayReupload(
      AuthenticatedCall call, List<SignedRecord> records) {
    List<Address> others =
        records.stream()
            .map(SignedRecord::author)
            .filter(author -> !author.equals(call.user()))
            .distinct()
            .toList();
    return roster
        .summary()
        .compose(summary -> withoutSession(others, summary))
        .map(signers ->
            record ->
                signers.contains(record.author())
                    || isJoinOfListedGroup(record)
                    || record.author().equals(call.user()) && !isInRoster(record));
  }

  /** Selects the keys that need no session: those of the application, the root key and nodes. */
  private Future<Set<Address>> withoutSession(List<Address> keys, RosterSummary summary) {
    Set<Address> found = new HashSet<>();
    return AsyncLoop.forEach(
            keys,
            key -> {
              boolean isKnown =
                  key.equals(application)
                      || key.equals(summary.root())
                      || summary.node(key) != null;
              return (isKnown ? Future.succeededFuture(true) : roster.isLinkForNodes(key))
                  .map(passes -> passes && found.add(key));
            })
        .map(found);
  }

  /** Whether a node has signed a record with the public key of a listed group's link. */
  private static boolean isJoinOfListedGroup(SignedRecord record) {
    return record instanceof MemberOp op
        && op.author().equals(ListedGroupOps.linkKey(op.chat()).address());
  }

  private boolean isInRoster(SignedRecord record) {
    return record instanceof MemberOp op && op.chat().equals(network);
  }
}
