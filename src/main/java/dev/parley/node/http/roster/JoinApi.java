package dev.parley.node.http.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Invitation.Destination;
import dev.parley.node.bus.Invitation.Offer;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.http.api.GroupOpsApi;
import dev.parley.node.http.api.OpResult;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.SigningInput;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The endpoint `POST /join`. The writer decides whether an invite link is valid. This class
/// submits the roster join first, and the group join only if the user is then a member of the
/// network.
public final class JoinApi {

  private final Signatures signatures;
  private final ReaderClient reader;
  private final GroupOpsApi ops;
  private final Inviters inviters;
  private final JoinListener listener;
  private final boolean isPrivate;

  public JoinApi(
      Signatures signatures,
      ReaderClient reader,
      GroupOpsApi ops,
      Members members,
      JoinListener listener,
      boolean isPrivate) {
    this.signatures = signatures;
    this.reader = reader;
    this.ops = ops;
    this.inviters = new Inviters(reader, members);
    this.listener = listener;
    this.isPrivate = isPrivate;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.JOIN, this::join);
  }

  private void join(AuthenticatedCall call) {
    call.validateWaitParameter();
    JoinBody body = JoinBody.read(call);
    for (MemberOp op : body.ops()) {
      if (!signatures.verify(op)) {
        throw HttpError.badSignature(
            "sig is not a valid signature of the op by invitation", List.of(SigningInput.of(op)));
      }
    }
    Hash group = body.group() == null ? null : body.group().chat();
    call.then(
        reader.ask(new Query.InvitationOf(body.link(), group)),
        offer -> new Join(call, body, offer).start());
  }

  private final class Join {
    private final AuthenticatedCall call;
    private final JoinBody body;
    private final Offer offer;
    private final Address newcomer;
    private final List<OpResult> results = new ArrayList<>();

    Join(AuthenticatedCall call, JoinBody body, Offer offer) {
      this.call = call;
      this.body = body;
      this.offer = offer;
      this.newcomer = call.user();
    }

    void start() {
      requireInvitation(body.roster(), offer.network());
      requireInvitation(body.group(), offer.group());
      if (body.roster() != null) {
        submit(body.roster(), requireNonNull(offer.network()), this::checkRosterStatus);
      } else if (isPrivate) {
        checkRosterStatus();
      } else {
        joinGroup();
      }
    }

    private static void requireInvitation(@Nullable MemberOp op, @Nullable Destination to) {
      if (op == null) {
        return;
      }
      if (to == null
          || !to.chat().equals(op.chat())
          || to.kind() != op.kind()
          || !op.prev().contains(to.invitation().op())) {
        throw HttpError.by(Refusal.NOT_INVITED);
      }
    }

    /// Checks the user's current roster status, since the user may have been removed after the
    /// stored join.
    private void checkRosterStatus() {
      call.then(
          reader.rosterStatuses(List.of(newcomer)),
          found -> {
            RosterStatus rosterStatus = found.getFirst();
            if (rosterStatus.isPerson()) {
              call.then(
                  body.roster() == null ? Future.succeededFuture() : listener.joined(),
                  _ -> joinGroup());
            } else if (body.group() == null
                && (rosterStatus == RosterStatus.NODE || rosterStatus == RosterStatus.WAITING)) {
              answer();
            } else if (rosterStatus == RosterStatus.WAITING) {
              throw PrivateAccessControl.waiting();
            } else {
              refuseOutsider(rosterStatus);
            }
          });
    }

    private void refuseOutsider(RosterStatus rosterStatus) {
      if (body.roster() != null) {
        HttpError error =
            HttpError.because(
                ErrorCode.NOT_INVITED, "you are not in the network, although this join is stored");
        throw rosterStatus == RosterStatus.FORMER ? error.withReason("removed") : error;
      }
      Invitation link = requireNonNull(offer.group()).invitation();
      LinkRefusal ended = LinkRefusal.of(link.state().refusal());
      refuse(ended == null ? LinkRefusal.MEMBERS_ONLY : ended, link);
    }

    private void joinGroup() {
      if (body.group() == null) {
        answer();
      } else {
        submit(body.group(), requireNonNull(offer.group()), this::answer);
      }
    }

    /// Submits an op, and continues unless it is rejected.
    private void submit(MemberOp op, Destination to, Runnable next) {
      call.then(
          ops.submit(call, op),
          result -> {
            results.add(result);
            if (result.error() == null) {
              next.run();
              return;
            }
            LinkRefusal reason =
                result.outcome() == null ? null : LinkRefusal.of(result.outcome().refusal());
            if (reason == null) {
              throw result.error();
            }
            refuse(reason, to.invitation());
          });
    }

    private void refuse(LinkRefusal reason, Invitation link) {
      call.then(inviters.of(link), inviter -> reason.refuse(call, inviter));
    }

    private void answer() {
      results.sort(Comparator.comparingInt(result -> body.ops().indexOf(result.op())));
      ops.answer(call, results);
    }
  }
}
