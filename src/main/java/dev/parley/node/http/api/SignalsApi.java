package dev.parley.node.http.api;

import dev.parley.node.bus.events.SignalClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Candidate;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.signal.Signal;
import java.util.stream.Stream;

/// Endpoints that tell the others in a chat that a user is typing.
public final class SignalsApi {

  private final SignalClient signals;

  public SignalsApi(SignalClient signals) {
    this.signals = signals;
  }

  public void addTo(Handlers handlers) {
    handlers.onRecord(
        Endpoint.SIGNAL_DIALOG,
        (request, signed) ->
            parse(request, Signal.dialog(request.addressParameter("peer"), signed)));
    handlers.onRecord(
        Endpoint.SIGNAL_GROUP,
        (request, signed) -> parse(request, Signal.group(request.chatParameter(), signed)));
  }

  private Stream<Candidate> parse(HttpCall request, Signal signal) {
    SmallBody.empty(request);
    return Stream.of(Candidate.of(signal, call -> relay(call, signal)));
  }

  /// Relays a typing signal. The response does not reveal whether anybody received it.
  private void relay(AuthenticatedCall call, Signal signal) {
    call.validateQuery();
    call.then(
        signals.toStreamsAndPeers(signal),
        passed -> {
          String status = passed ? "accepted" : "ignored";
          call.answer(202, new JsonWriter(32).object().field("status", status).end());
        });
  }
}
