package dev.parley.node.http.membership;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.http.authentication.Authenticator;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.AccessControl;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Address;
import java.util.List;
import java.util.function.Consumer;

/**
 * Access control for a private node, confined to one event loop. Endpoints are for members only
 * unless listed here.
 *
 * <p>A request that claims a known member goes straight to its endpoint, which verifies the
 * signature. Any other is verified before the roster lookup. A forged request thus gets the same
 * response either way, which prevents user enumeration.
 */
public final class PrivateAccessControl implements AccessControl {

  /**
   * The rate-limit tokens that a rejected request costs its IP address, plus a charge for its body.
   */
  private static final int REFUSAL_TOKENS = 10;

  private static final int BODY_BYTES_PER_TOKEN = 256;

  private final Members members;
  private final Operators operators;
  private final Authenticator authenticator;
  private final ReaderClient reader;
  private final GuestsApi guests;

  public PrivateAccessControl(
      Members members,
      Operators operators,
      Authenticator authenticator,
      ReaderClient reader,
      GuestsApi guests) {
    this.members = members;
    this.operators = operators;
    this.authenticator = authenticator;
    this.reader = reader;
    this.guests = guests;
  }

  @Override
  public void enter(HttpCall call, Consumer<HttpCall> endpoint) {
    Address user = call.credentials().user();
    call.exchange().onError(code -> penalize(call, code));
    if (members.hasNode() && members.isCached(user) && !call.endpoint().isForOperators()) {
      endpoint.accept(call);
      return;
    }
    authenticator.verifyOnly(call, endpoint);
    if (isForOperators(call.endpoint()) && operators.contains(call.credentials())) {
      admitOperator(call, endpoint);
    } else if (call.endpoint().isForOperators()) {
      admitAdmin(call, endpoint);
    } else if (members.hasNode()) {
      lookUp(call, endpoint);
    } else {
      call.then(
          reader.roster(),
          roster -> {
            members.update(roster);
            lookUp(call, endpoint);
          });
    }
  }

  /**
   * Penalizes an IP address for a rejected request. A body must be read and hashed before
   * authentication, so its cost is charged afterwards, and later bodies are then rejected unread.
   */
  private void penalize(HttpCall call, ErrorCode code) {
    boolean mayBeForged = code.status() <= 401;
    if (mayBeForged || code.status() < 500 && !members.isCached(call.credentials().user())) {
      authenticator.penalize(call, REFUSAL_TOKENS + call.body().length / BODY_BYTES_PER_TOKEN);
    }
  }

  /**
   * Authorizes an operator, who need not be a member but must not use a retired key. Fails closed
   * if the store is unavailable. The key of the node's own commands always works.
   */
  private void admitOperator(HttpCall call, Consumer<HttpCall> endpoint) {
    Address user = call.credentials().user();
    if (operators.isMachine(user)) {
      endpoint.accept(call);
      return;
    }
    call.then(
        reader.rosterOps(new RosterQuery.Retiring(user)),
        retiring -> {
          if (!retiring.isEmpty()) {
            throw notInvited();
          }
          endpoint.accept(call);
        });
  }

  /** Authorizes an admin of the network as an operator of this node. */
  private void admitAdmin(HttpCall call, Consumer<HttpCall> endpoint) {
    call.then(
        reader.rosterStatuses(List.of(call.credentials().user())),
        found -> {
          if (!found.get(0).isPerson()) {
            refuseOutsider(call);
            return;
          }
          if (found.get(0) == RosterStatus.ADMIN && !call.credentials().isForSibling()) {
            call.exchange().markAsOperator();
          }
          endpoint.accept(call);
        });
  }

  private static boolean isForOperators(Endpoint endpoint) {
    return endpoint.maySign() || endpoint.isForOperators() || endpoint == Endpoint.STORAGE;
  }

  private void lookUp(HttpCall call, Consumer<HttpCall> endpoint) {
    if (members.roster().root() == null) {
      throw HttpError.because(
          ErrorCode.UNAVAILABLE, "this node does not have the roster of its network yet");
    }
    call.then(
        members.outsiders(reader, List.of(call.credentials().user())),
        outsiders -> {
          if (outsiders.isEmpty()) {
            admitMember(call, endpoint);
          } else {
            admitOutsider(call, endpoint);
          }
        });
  }

  private void admitMember(HttpCall call, Consumer<HttpCall> endpoint) {
    if (!members.hasNode() && !isAboutRoster(call)) {
      throw nodeRemoved();
    }
    endpoint.accept(call);
  }

  /** Whether an admin may need this call to undo the removal of the node. */
  private boolean isAboutRoster(HttpCall call) {
    return switch (call.endpoint()) {
      case OPS, READ_OPS, MEMBERS, INVITATIONS, LEAVE ->
          call.chatParameter().equals(members.roster().id());
      case NODE, READY, NETWORK, SUCCESSORS, IDENTITY, IDENTITIES, RECORD -> true;
      default -> false;
    };
  }

  private void admitOutsider(HttpCall call, Consumer<HttpCall> endpoint) {
    boolean authorizesItself =
        call.endpoint() == Endpoint.INVITATION
            || call.endpoint() == Endpoint.JOIN
            || call.endpoint() == Endpoint.SUCCEED
            || call.endpoint() == Endpoint.RECOVERY;
    if (authorizesItself && !members.hasNode()) {
      throw nodeRemoved();
    }
    if (authorizesItself) {
      endpoint.accept(call);
    } else if (!members.hasNode() || !guests.serve(call)) {
      admitIfWaiting(call, endpoint);
    }
  }

  /**
   * Lets a user who awaits approval publish a name, so that admins see who is asking, and subscribe
   * to the push for the approval.
   */
  private void admitIfWaiting(HttpCall call, Consumer<HttpCall> endpoint) {
    call.then(
        reader.rosterStatuses(List.of(call.credentials().user())),
        found -> {
          if (found.get(0) != RosterStatus.WAITING) {
            refuseOutsider(call);
          } else if (isForApplicants(call.endpoint()) && members.hasNode()) {
            endpoint.accept(call);
          } else {
            throw waiting();
          }
        });
  }

  private static boolean isForApplicants(Endpoint endpoint) {
    return switch (endpoint) {
      case PUBLISH_IDENTITY, SUBSCRIPTIONS, SUBSCRIBE, UNSUBSCRIBE -> true;
      default -> false;
    };
  }

  /** Rejects an authenticated non-member. A former member is told the reason. */
  private void refuseOutsider(HttpCall call) {
    refuseOutsider(call, reader, call.credentials().user());
  }

  static void refuseOutsider(HttpCall call, ReaderClient reader, Address user) {
    call.then(
        reader.rosterOps(new RosterQuery.Retiring(user)),
        retiring -> {
          if (!retiring.isEmpty()) {
            throw HttpError.because(
                    ErrorCode.NOT_INVITED, "a new key has taken the place of this one")
                .withReason("replaced");
          }
          call.then(
              reader.isFormerPerson(user),
              wasIn -> {
                throw wasIn ? notInvited().withReason("removed") : notInvited();
              });
        });
  }

  static HttpError notInvited() {
    return HttpError.because(
        ErrorCode.NOT_INVITED, "you are not in this network: ask one of its admins");
  }

  static HttpError waiting() {
    return HttpError.because(
            ErrorCode.NOT_INVITED, "you have asked to join, and no admin has approved that yet")
        .withReason("waiting");
  }

  static HttpError nodeRemoved() {
    return HttpError.because(
        ErrorCode.NODE_REMOVED,
        "the roster does not list this node, so it accepts only changes of the roster: use another"
            + " node of the network");
  }
}
