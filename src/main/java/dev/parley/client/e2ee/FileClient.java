package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.BitSet;

/** Uploads and downloads attachments. */
final class FileClient {

  private static final long MAX_AGE_MS = Duration.ofHours(1).toMillis();
  private static final int PAGE = 500;

  /** Limits the search to 32 MiB; parts of other files may be mixed in with the wanted ones. */
  private static final int MAX_PAGES = 64;

  private final ParleyClient client;
  private final MessageSender sender;

  FileClient(ParleyClient client, MessageSender sender) {
    this.client = client;
    this.sender = sender;
  }

  /**
   * Sends a file, and then the message with it as attachment. After a failure, sending the same
   * upload again resumes it. An {@link UnconfirmedException} refers to the message, not to a part.
   */
  Future<Sent> send(
      Recipient to, FileUpload upload, Content.Text text, WriteConcern concern, Fallback fallback) {
    upload.begin(client.nowMs(), MAX_AGE_MS);
    return sender
        .check(to, fallback)
        .compose(allowed -> sendParts(to, upload))
        .compose(
            done ->
                sender.send(
                    to,
                    text.withFile(upload.file()).toDraft(),
                    new MessageSender.Delivery(concern, 0),
                    fallback));
  }

  private Future<Void> sendParts(Recipient to, FileUpload upload) {
    if (upload.isSent()) {
      return Future.succeededFuture();
    }
    MessageContext context = new MessageContext(to.chat(client.address()), client.address(), false);
    return client
        .compute(() -> new Content.FilePart(upload.next(context)).toDraft())
        .compose(part -> client.send(to, part, WriteConcern.ACCEPTED))
        .recover(FileClient::unconfirmed)
        .compose(
            receipt -> {
              upload.sent(receipt.ts());
              return sendParts(to, upload);
            });
  }

  /** Unwraps an {@link UnconfirmedException}, since sending a part twice is harmless. */
  private static <T> Future<T> unconfirmed(Throwable failure) {
    return Future.failedFuture(
        failure instanceof UnconfirmedException lost ? lost.getCause() : failure);
  }

  /** The parts of a file that were found so far. */
  private static final class Parts {

    private final Attachment file;
    private final MessageKey key;
    private final MessageContext context;
    private final byte[] content;
    private final BitSet found = new BitSet();

    private Parts(Attachment file, MessageContext context) {
      this.file = file;
      this.context = context;
      key = MessageKey.of(file.key().view());
      content = new byte[file.size()];
    }

    private void take(Message part) {
      if (part.author().equals(context.author())) {
        FilePart.open(key, context, part.control()).ifPresent(this::take);
      }
    }

    private void take(FilePart part) {
      int start = part.index() * FilePart.BYTES;
      if (start < content.length && !found.get(part.index())) {
        found.set(part.index());
        int length = Math.min(FilePart.BYTES, content.length - start);
        System.arraycopy(
            part.content(), 0, content, start, Math.min(length, part.content().length));
      }
    }

    private boolean isComplete() {
      return found.cardinality() == file.parts();
    }

    private byte[] finish() {
      if (!isComplete()) {
        throw new IncompleteFileException(found.cardinality(), file.parts());
      }
      if (!FileUpload.sha256(content).equals(file.sha256())) {
        throw new Malformed("file", "is damaged: its hash differs from the one in the message");
      }
      return content;
    }
  }

  /**
   * Fetches the file of a message.
   *
   * @param author of the message
   * @param sentMs when the message was signed
   * @return fails with {@link IncompleteFileException} if parts are missing, and with {@link
   *     Malformed} if its hash differs from the one in the message
   */
  Future<byte[]> fetch(Recipient chat, Address author, long sentMs, Attachment file) {
    Hash id = chat.chat(client.address());
    Parts parts = new Parts(file, new MessageContext(id, author, chat instanceof Recipient.Peer));
    MessageFilter filter =
        new MessageFilter(
            PAGE,
            null,
            Math.max(0, parts.file.since() - Limits.MAX_STAMP_DISTANCE_MS),
            sentMs + Limits.MAX_STAMP_DISTANCE_MS,
            true);
    return fetch(chat, filter, parts, MAX_PAGES).compose(all -> client.compute(all::finish));
  }

  private Future<Parts> fetch(Recipient chat, MessageFilter filter, Parts parts, int pages) {
    return client
        .parts(chat, filter)
        .compose(
            page ->
                client.compute(
                    () -> {
                      page.messages().forEach(parts::take);
                      return page.next();
                    }))
        .compose(
            next ->
                next == null || parts.isComplete() || pages == 1
                    ? Future.succeededFuture(parts)
                    : fetch(chat, filter.next(next), parts, pages - 1));
  }
}
