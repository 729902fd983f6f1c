package dev.parley.node.http.roster;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.operator.Operators;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import java.util.List;

/// Access control for a private node, confined to one event loop. Endpoints are for members only
/// unless listed here.
public final class PrivateAccessControl implements AccessControl {

  private final Members members;
  private final Operators operators;
  private final ReaderClient reader;
  private final GuestsApi guests;

  public PrivateAccessControl(
      Members members, Operators operators, ReaderClient reader, GuestsApi guests) {
    this.members = members;
    this.operators = operators;
    this.reader = reader;
    this.guests = guests;
  }

  @Override
  public void enter(AuthenticatedCall call, Runnable handler) {
    Address user = call.user();
    if (members.hasNode() && members.isCached(user) && !call.endpoint().isForOperators()) {
      handler.run();
      return;
    }
    if (isForOperators(call.endpoint()) && operators.contains(call.credentials())) {
      admitOperator(call, handler);
    } else if (call.endpoint().isForOperators()) {
      admitAdmin(call, handler);
    } else if (members.hasNode()) {
      lookUp(call, handler);
    } else {
      call.then(
          reader.roster(),
          roster -> {
            members.update(roster);
            lookUp(call, handler);
          });
    }
  }

  /// Authorizes an operator, who need not be a member but must not use a retired key. Fails closed
  /// if the store is unavailable. The key of the node's own commands always works.
  private void admitOperator(AuthenticatedCall call, Runnable handler) {
    Address user = call.user();
    if (operators.isMachine(user)) {
      handler.run();
      return;
    }
    call.then(
        reader.rosterOps(new RosterQuery.Retiring(user)),
        retiring -> {
          if (!retiring.isEmpty()) {
            throw notInvited();
          }
          handler.run();
        });
  }

  /// Authorizes an admin of the network as an operator of this node.
  private void admitAdmin(AuthenticatedCall call, Runnable handler) {
    call.then(
        reader.rosterStatuses(List.of(call.user())),
        found -> {
          if (!found.getFirst().isPerson()) {
            refuseOutsider(call);
            return;
          }
          if (found.getFirst() == RosterStatus.ADMIN && !call.credentials().isForSibling()) {
            call.exchange().markAsOperator();
          }
          handler.run();
        });
  }

  private static boolean isForOperators(Endpoint endpoint) {
    return endpoint.maySign() || endpoint.isForOperators() || endpoint == Endpoint.STORAGE;
  }

  private void lookUp(AuthenticatedCall call, Runnable handler) {
    if (members.roster().root() == null) {
      throw HttpError.because(
          ErrorCode.UNAVAILABLE, "this node does not have the roster of its network yet");
    }
    call.then(
        members.outsiders(reader, List.of(call.user())),
        outsiders -> {
          if (outsiders.isEmpty()) {
            admitMember(call, handler);
          } else {
            admitOutsider(call, handler);
          }
        });
  }

  private void admitMember(AuthenticatedCall call, Runnable handler) {
    if (!members.hasNode() && !isAboutRoster(call)) {
      throw nodeRemoved();
    }
    handler.run();
  }

  /// Whether an admin may need this call to undo the removal of the node.
  private boolean isAboutRoster(AuthenticatedCall call) {
    return switch (call.endpoint()) {
      case OPS, READ_OPS, MEMBERS, INVITATIONS, LEAVE ->
          call.chatParameter().equals(members.roster().id());
      case NODE, READY, NETWORK, SUCCESSORS, IDENTITY, IDENTITIES, RECORD -> true;
      default -> false;
    };
  }

  private void admitOutsider(AuthenticatedCall call, Runnable handler) {
    boolean authorizesItself =
        call.endpoint() == Endpoint.INVITATION
            || call.endpoint() == Endpoint.JOIN
            || call.endpoint() == Endpoint.RECOVERY;
    if (authorizesItself && !members.hasNode()) {
      throw nodeRemoved();
    }
    if (authorizesItself) {
      handler.run();
    } else if (!members.hasNode() || !guests.serve(call)) {
      admitIfWaiting(call, handler);
    }
  }

  /// Lets a user who awaits approval publish a name, so that admins see who is asking, and
  /// subscribe to the push for the approval.
  private void admitIfWaiting(AuthenticatedCall call, Runnable handler) {
    call.then(
        reader.rosterStatuses(List.of(call.user())),
        found -> {
          if (found.getFirst() != RosterStatus.WAITING) {
            refuseOutsider(call);
          } else if (isForApplicants(call.endpoint()) && members.hasNode()) {
            handler.run();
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

  /// Rejects an authenticated non-member. A former member is told the reason.
  private void refuseOutsider(AuthenticatedCall call) {
    refuseOutsider(call, reader, call.user());
  }

  static void refuseOutsider(AuthenticatedCall call, ReaderClient reader, Address user) {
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
