package dev.parley.compat.demos.server.signaling;

import java.time.InstantSource;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Sends error frames to clients.
final class SignalingErrors {

  private final InstantSource clock;
  final LongAdder errors = new LongAdder();

  SignalingErrors(InstantSource clock) {
    this.clock = clock;
  }

  void refuse(SignalingSession session, ErrorType.Refused refused, @Nullable String messageId) {
    session.answer(refusal(refused, messageId));
  }

  byte[] refusal(ErrorType.Refused refused, @Nullable String messageId) {
    errors.increment();
    return ServerFrames.error(refused, messageId, clock.instant());
  }

  /// Sends the error frame for a failure.
  ///
  /// @param otherwise the text for unexpected failures
  void refuse(SignalingSession session, Throwable failure, String otherwise) {
    boolean known = failure instanceof ErrorType.Refused;
    refuse(
        session,
        known ? (ErrorType.Refused) failure : ErrorType.INTERNAL_ERROR.because(otherwise),
        null);
  }
}
