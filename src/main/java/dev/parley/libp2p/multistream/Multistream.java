package dev.parley.libp2p.multistream;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The multistream-select protocol, which negotiates the protocol of a duplex. A failure closes the
/// duplex. The caller must set the next reader and handlers in the future's completion callback,
/// since bytes after the negotiation are offered to that reader.
public final class Multistream {

  private Multistream() {}

  /// Proposes protocols in order; the result is the first one that the other side supports.
  public static Future<String> propose(
      Duplex duplex, List<String> protocols, Loop loop, long timeoutMillis) {
    MultistreamInitiator proposals = new MultistreamInitiator(protocols);
    Negotiation negotiation = new Negotiation(duplex, proposals);
    proposals.begin(negotiation);
    return negotiation.start(loop, timeoutMillis);
  }

  /// Proposes a single protocol optimistically: the returned duplex is usable immediately, and is
  /// closed if the peer rejects it.
  public static Duplex proposeLazily(Duplex duplex, String protocol) {
    LazyDuplex lazy = new LazyDuplex(duplex, protocol);
    lazy.propose();
    return lazy;
  }

  /// Negotiates as the responder, without listing the supported protocols.
  public static Future<String> answer(
      Duplex duplex, Predicate<String> speaks, Loop loop, long timeoutMillis) {
    return answer(duplex, speaks, List::of, loop, timeoutMillis);
  }

  /// Negotiates as the responder, and lists the supported protocols on request.
  public static Future<String> answer(
      Duplex duplex,
      Predicate<String> speaks,
      Supplier<List<String>> known,
      Loop loop,
      long timeoutMillis) {
    return new Negotiation(duplex, new MultistreamResponder(speaks, known))
        .start(loop, timeoutMillis);
  }
}
