package dev.parley.cli.bot;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileException;
import dev.parley.client.http.Retries;
import org.jspecify.annotations.Nullable;

/// The rejection of a gateway request. Its message is returned to the caller, and contains no
/// secrets.
final class CallRefused extends RuntimeException {

  private static final long serialVersionUID = 1;

  final int status;

  CallRefused(int status, @Nullable String reason) {
    super(reason, null, false, false);
    this.status = status;
  }

  static CallRefused badRequest(String reason) {
    return new CallRefused(400, reason);
  }

  /// Maps a failure to a rejection, unless it is an internal error of the gateway.
  static @Nullable CallRefused of(Throwable failure) {
    return switch (failure) {
      case CallRefused refusal -> refusal;
      case InterruptedException _ -> new CallRefused(503, "the gateway is stopping");
      case MalformedException _, FileException _ ->
          badRequest(String.valueOf(failure.getMessage()));
      case RefusedException refused ->
          new CallRefused(statusOf(refused.reason()), failure.getMessage());
      case StorageException _ -> new CallRefused(503, failure.getMessage());
      case Throwable _ when Retries.isTemporary(failure) ->
          new CallRefused(503, failure.getMessage());
      case ApiException _, NoEncryptionException _ -> new CallRefused(403, failure.getMessage());
      default -> null;
    };
  }

  private static int statusOf(RefusedException.Reason reason) {
    return switch (reason) {
      // Telegram's bots take a 403 as the sign to stop writing to a chat.
      case NOT_A_MEMBER -> 403;
      case NODE_SYNCING -> 503;
      default -> 400;
    };
  }
}
