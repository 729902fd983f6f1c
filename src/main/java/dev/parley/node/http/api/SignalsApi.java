package dev.parley.node.http.api;

import dev.parley.node.bus.events.SignalClient;
import dev.parley.node.http.authentication.Authenticator;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.signal.Signal;
import java.util.Map;
import java.util.function.Consumer;

/** Endpoints that tell the others in a chat that a user is typing. */
public final class SignalsApi {

  private final Authenticator authenticator;
  private final SignalClient signals;

  public SignalsApi(Authenticator authenticator, SignalClient signals) {
    this.authenticator = authenticator;
    this.signals = signals;
  }

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(
        Endpoint.SIGNAL_DIALOG,
        call ->
            relay(
                call, Signal.dialog(call.addressParameter("peer"), call.credentials().toSigned())));
    actions.put(
        Endpoint.SIGNAL_GROUP,
        call -> relay(call, Signal.group(call.chatParameter(), call.credentials().toSigned())));
  }

  /** Relays a typing signal. The response does not reveal whether anybody received it. */
  private void relay(HttpCall call, Signal signal) {
    SmallBody.empty(call);
    authenticator.requireSignal(call, signal);
    call.query();
    call.then(
        signals.toStreamsAndPeers(signal),
        passed -> {
          String status = passed ? "accepted" : "ignored";
          call.answer(202, new JsonWriter(32).object().field("status", status).end());
        });
  }
}
