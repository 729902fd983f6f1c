package dev.parley.cli.bot;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileException;
import dev.parley.client.http.Retries;
import org.jspecify.annotations.Nullable;

/**
 * The rejection of a gateway request. Its message is returned to the caller, and contains no
 * secrets.
 */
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

  /** Maps a failure to a rejection, unless it is an internal error of the gateway. */
  static @Nullable CallRefused of(Throwable failure) {
    if (failure instanceof CallRefused refusal) {
      return refusal;
    } else if (failure instanceof InterruptedException) {
      return new CallRefused(503, "the gateway is stopping");
    } else if (failure instanceof MalformedException || failure instanceof FileException) {
      return badRequest(String.valueOf(failure.getMessage()));
    } else if (failure instanceof RefusedException refused) {
      return new CallRefused(statusOf(refused.reason()), failure.getMessage());
    } else if (failure instanceof StorageException || Retries.isTemporary(failure)) {
      return new CallRefused(503, failure.getMessage());
    } else if (failure instanceof ApiException || failure instanceof NoEncryptionException) {
      return new CallRefused(403, failure.getMessage());
    }
    return null;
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
