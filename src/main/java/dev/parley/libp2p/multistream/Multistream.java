package dev.parley.libp2p.multistream;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Negotiates the protocol of a duplex. A failure closes the duplex. The caller must set the next
 * reader and handlers inside the completion of the future: bytes that arrived after the negotiation
 * are offered to that reader.
 */
public final class Multistream {

  private Multistream() {}

  /** Proposes protocols in order; the result is the first one that the other side supports. */
  public static Future<String> propose(
      Duplex duplex, List<String> protocols, Loop loop, long timeoutMillis) {
    MultistreamInitiator proposals = new MultistreamInitiator(protocols);
    Negotiation negotiation = new Negotiation(duplex, proposals);
    proposals.begin(negotiation);
    return negotiation.start(loop, timeoutMillis);
  }

  /**
   * Proposes a single protocol without waiting for the answer: the returned duplex is usable at
   * once. A refusal closes it.
   */
  public static Duplex proposeLazily(Duplex duplex, String protocol) {
    LazyDuplex lazy = new LazyDuplex(duplex, protocol);
    lazy.propose();
    return lazy;
  }

  /** Answers proposals until one is supported; doesn't list the supported ones. */
  public static Future<String> answer(
      Duplex duplex, Predicate<String> speaks, Loop loop, long timeoutMillis) {
    return answer(duplex, speaks, List::of, loop, timeoutMillis);
  }

  /** Answers proposals until one is supported; lists the known protocols on request. */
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
