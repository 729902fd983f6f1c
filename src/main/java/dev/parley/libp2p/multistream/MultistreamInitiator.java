package dev.parley.libp2p.multistream;

import dev.parley.libp2p.Libp2pException.Reason;
import java.util.List;

/// The multistream-select initiator: proposes protocols in order until one is accepted.
final class MultistreamInitiator implements Negotiation.Side {

  private final List<String> protocols;
  private int proposed;
  private boolean first = true;

  MultistreamInitiator(List<String> protocols) {
    if (protocols.isEmpty()) {
      throw new IllegalArgumentException("there is nothing to propose");
    }
    this.protocols = List.copyOf(protocols);
  }

  /// Sends the header together with the first proposal, which saves a round trip.
  void begin(Negotiation negotiation) {
    negotiation.say(MultistreamMessage.HEADER);
    negotiation.say(protocols.getFirst());
  }

  @Override
  public void onMessage(String message, Negotiation negotiation) {
    boolean header = first && message.equals(MultistreamMessage.HEADER);
    first = false;
    if (header) {
      return;
    }
    if (message.equals(protocols.get(proposed))) {
      negotiation.agree(message);
    } else if (!message.equals(MultistreamMessage.NOT_AVAILABLE)) {
      negotiation.refuse(Reason.VIOLATION, "a proposal was answered with something else");
    } else if (++proposed < protocols.size()) {
      negotiation.say(protocols.get(proposed));
    } else {
      negotiation.refuse(Reason.UNSUPPORTED, "the other side speaks none of " + protocols);
    }
  }
}
