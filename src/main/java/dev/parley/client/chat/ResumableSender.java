package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Internal;
import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.Procedures;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.store.StorageException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;

/**
 * Sends texts for a program with a queue of its own, so that readers see each once, however often
 * the program is killed and tries again. The methods block.
 */
@Internal
public final class ResumableSender {

  private final ChatClient client;

  public ResumableSender(ChatClient client) {
    this.client = client;
  }

  /**
   * Sends a text unless an earlier call has sent it, and returns its id.
   *
   * @param journal belongs to this text. It is empty at first, and gets each attempt before a node
   *     does.
   */
  public Hash send(Recipient to, Outgoing message, DeviceStore journal) {
    ChatWriter.Attempts attempts =
        new ChatWriter.Attempts() {
          @Override
          void signed(Content content, Repeats.Attempt firstAttempt) {
            JsonObject json = OutboxStore.put(new JsonObject(), content, firstAttempt);
            journal.update(old -> Bytes.of(json.toBuffer().getBytes()));
            super.signed(content, firstAttempt);
          }
        };
    JsonObject earlier = OutboxStore.parse(journal.read());
    attempts.first = OutboxStore.firstOf(earlier);
    Content.Text written =
        earlier.isEmpty() ? message.content() : (Content.Text) OutboxStore.contentOf(earlier);
    Procedures procedures = client.encrypted().plain().procedures();
    await(procedures.spawn(() -> client.writer().resume(to, written, message, attempts)));
    return attempts.first.id(client.address());
  }

  /** Whether the reason for which a message was not sent may pass, so that it should wait. */
  public boolean mayPass(Recipient to, Throwable failure) {
    if (failure instanceof ApiException refusal) {
      return !refusal.isFinal()
          || refusal.code().equals("moved_on")
          || client.reader().sync.isLostJoin(to, refusal);
    }
    return failure instanceof UnconfirmedException
        || failure instanceof UnreachableException
        || failure instanceof UntrustedAnswerException
        || failure instanceof ClosedException
        || failure instanceof StorageException
        || failure instanceof MissingKeysException;
  }
}
