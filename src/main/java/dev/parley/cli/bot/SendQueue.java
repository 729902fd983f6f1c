package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.Outbox;
import dev.parley.client.chat.OutboxImpl;
import dev.parley.client.content.Content;
import dev.parley.client.content.Keyboard;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adapts the library's [Outbox] to the gateway's API, in which a message has a number before it is
/// sent. The id of an outbox entry encodes that number. Replies and changes are queued with such an
/// id as their target, which is resolved when it is their turn. Thread-safe; the methods block.
final class SendQueue implements Outbox.Listener {

  /// How long a caller waits for the outcome of its job. Some clients time out after five seconds,
  /// and would then send the job again.
  private static final long RESPONSE_TIMEOUT_MS = 3_000;

  private static final Logger LOG = LoggerFactory.getLogger(SendQueue.class);

  private final ChatClientImpl client;
  private final TelegramIds numbers;
  private final ReplyKeyboards keyboards;
  private final OutboxImpl outbox;

  /// The callers that are waiting, by the id of their entry.
  private final Map<Hash, CompletableFuture<Void>> callers = new ConcurrentHashMap<>();

  /// The chats whose delay has been logged.
  private final Set<Recipient> delayedChats = ConcurrentHashMap.newKeySet();

  /// Opens the queue, and resumes sending the entries left by an earlier run.
  SendQueue(ChatClientImpl client, Document root, TelegramIds numbers) {
    this.client = client;
    this.numbers = numbers;
    this.keyboards = new ReplyKeyboards(client);
    this.outbox = new OutboxImpl(client, this, root.child("outbox").store(), this::resolve);
    await(outbox.start());
  }

  /// Accepts a job without a file. A message that is too long is sent as a file.
  int add(Job job) {
    Text text = job.text();
    return job.kind() != Job.Kind.MESSAGE || text.fits()
        ? add(job, new byte[0])
        : add(job.withFile("message.txt", text.beginning()), text.bytes());
  }

  /// Queues a job, and returns its number once it is sent or delayed. Throws if the queue is full,
  /// or if the node rejects the job immediately.
  int add(Job job, byte[] file) {
    if (!job.text().fits()) {
      throw CallRefused.badRequest("the text has more than " + Text.MAX_BYTES + " bytes");
    }
    List<FileUpload> files = filesOf(job, file);
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    try {
      Outbox.Entry entry =
          outbox.enqueue(
              job.chat(), contentOf(job, files), files, true, () -> register(job, outcome));
      await(
          Future.fromCompletionStage(
              outcome.completeOnTimeout(null, RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)));
      return numberOf(entry.id());
    } catch (Outbox.FullException e) {
      throw new CallRefused(429, e.getMessage());
    } finally {
      callers.values().removeIf(outcome::equals);
    }
  }

  private Hash register(Job job, CompletableFuture<Void> caller) {
    int number = numbers.next(new TelegramIds.Target(job.chat(), null, true));
    Keyboard keyboard = job.text().keyboard();
    if (keyboard != null) {
      numbers.noteOffered(
          job.kind() == Job.Kind.EDIT ? job.target() : number, keyboard.callbackData());
    }
    Hash id = idOf(number);
    callers.put(id, caller);
    return id;
  }

  private static List<FileUpload> filesOf(Job job, byte[] file) {
    return job.fileName() == null ? List.of() : List.of(FileUpload.of(job.fileName(), file));
  }

  private static Content contentOf(Job job, List<FileUpload> files) {
    Text text = job.text();
    Hash target = idOf(job.target());
    return switch (job.kind()) {
      case EDIT -> Content.Edit.of(target, text.words(), text.markup());
      case REACTION -> Content.Reaction.of(target, text.words());
      case DELETE -> new Content.Delete(List.of(target));
      case MESSAGE -> {
        Content.Text message =
            job.poll() != null
                ? Content.Text.of(job.poll())
                : Content.Text.of(text.words())
                    .withFiles(files.stream().map(FileUpload::file).toList())
                    .withMarkup(text.markup());
        yield message.withReplyTo(job.target() == 0 ? null : target);
      }
    };
  }

  private Content resolve(Content queued) {
    if (queued instanceof Content.Text text) {
      return text.withReplyTo(
          Optional.ofNullable(text.replyTo()).flatMap(this::messageId).orElse(null));
    }
    Hash entryId = queued.targets().getFirst();
    if (queued instanceof Content.Delete) {
      // Only now are the chat's earlier entries sent, which may have keyboards too.
      numbers
          .message(numberOf(entryId))
          .filter(target -> target.id() != null)
          .ifPresent(target -> keyboards.beforeDelete(target.chat(), requireNonNull(target.id())));
    }
    return queued instanceof Content.Edit edit && edit.text().isEmpty()
        ? withCurrentWords(numberOf(entryId), Keyboard.in(edit.markup()))
        : queued.withTarget(messageId(entryId).orElseThrow(SendQueue::notFound));
  }

  /// Creates the edit that changes only a keyboard. Every edit must repeat the words.
  private Content withCurrentWords(int number, @Nullable Keyboard keyboard) {
    TelegramIds.Target target = numbers.message(number).orElseThrow(SendQueue::notFound);
    Hash id = Optional.ofNullable(target.id()).orElseThrow(SendQueue::notFound);
    Content current =
        await(client.knownRecord(target.chat(), id)).orElseThrow(SendQueue::notFound).content();
    return Content.Edit.of(id, current.text(), Keyboard.set(current.markup(), keyboard));
  }

  private static CallRefused notFound() {
    return CallRefused.badRequest("message not found");
  }

  private Optional<Hash> messageId(Hash entryId) {
    return numbers.message(numberOf(entryId)).map(TelegramIds.Target::id);
  }

  @Override
  public void sent(Outbox.Entry entry, @Nullable Hash messageId) {
    numbers.put(numberOf(entry.id()), new TelegramIds.Target(entry.chat(), messageId, true));
    if (delayedChats.remove(entry.chat())) {
      LOG.warn("Delivery to {} has resumed", entry.chat());
    }
    callerOf(entry).complete(null);
  }

  @Override
  public void delayed(Outbox.Entry entry, Throwable cause) {
    if (cause instanceof NoEncryptionException) {
      // Users who never publish a key must not be able to fill the queue with replies.
      await(outbox.cancel(entry.chat())).forEach(cancelled -> rejected(cancelled, cause));
      return;
    }
    if (delayedChats.add(entry.chat())) {
      LOG.warn("Delivery to {} is delayed: {}", entry.chat(), reasonOf(cause));
    }
    callerOf(entry).complete(null);
  }

  @Override
  public void rejected(Outbox.Entry entry, Throwable cause) {
    delayedChats.remove(entry.chat());
    if (!callerOf(entry).completeExceptionally(cause)) {
      logDropped(numberOf(entry.id()), entry.chat(), cause);
    }
  }

  /// Returns the future on which an entry's caller waits; a completed one if the caller already has
  /// its response.
  private CompletableFuture<Void> callerOf(Outbox.Entry entry) {
    return callers.getOrDefault(entry.id(), CompletableFuture.completedFuture(null));
  }

  private static void logDropped(int number, Recipient chat, Throwable cause) {
    LOG.warn("Message {} for {} was refused, and is dropped: {}", number, chat, reasonOf(cause));
  }

  private static String reasonOf(Throwable failure) {
    return Printable.of(FailureText.of(failure));
  }

  private static Hash idOf(int number) {
    return Hash.of(ByteBuffer.allocate(Hash.LENGTH).putInt(number).array());
  }

  private static int numberOf(Hash entryId) {
    return ByteBuffer.wrap(entryId.view()).getInt();
  }
}
