package dev.parley.libp2p.multistream;

import dev.parley.libp2p.Libp2pException.Reason;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The multistream-select responder: accepts the first proposal that it supports.
final class MultistreamResponder implements Negotiation.Side {

  /// The maximum number of proposals before the negotiation fails.
  static final int MAX_PROPOSALS = 64;

  private final Predicate<String> speaks;
  private final Supplier<List<String>> known;
  private boolean greeted;
  private int proposals;

  MultistreamResponder(Predicate<String> speaks, Supplier<List<String>> known) {
    this.speaks = speaks;
    this.known = known;
  }

  @Override
  public void onMessage(String message, Negotiation negotiation) {
    if (!greeted) {
      greet(message, negotiation);
    } else if (++proposals > MAX_PROPOSALS) {
      negotiation.refuse(Reason.VIOLATION, "more than " + MAX_PROPOSALS + " proposals");
    } else if (message.equals(MultistreamMessage.LIST)) {
      negotiation.sayList(known.get());
    } else if (speaks.test(message)) {
      negotiation.say(message);
      negotiation.agree(message);
    } else {
      negotiation.say(MultistreamMessage.NOT_AVAILABLE);
    }
  }

  private void greet(String message, Negotiation negotiation) {
    greeted = true;
    if (message.equals(MultistreamMessage.HEADER)) {
      negotiation.say(MultistreamMessage.HEADER);
    } else {
      negotiation.refuse(
          Reason.VIOLATION, "a negotiation begins with " + MultistreamMessage.HEADER);
    }
  }
}
