package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Backoff;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.chat.ResumableSender;
import dev.parley.client.files.FileUpload;
import dev.parley.crypto.SharedRandom;
import dev.parley.node.FailureText;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores what the gateway accepts, and sends it once, in the order of each chat. Thread-safe; the
 * methods block.
 *
 * <p>A job is on the disk before its caller gets an answer, and leaves the disk after a node has it
 * on its own. In between, a journal lets the next start find out whether a message has arrived. A
 * change needs none: to make it twice has the same result.
 */
final class SendQueue implements AutoCloseable {

  /** One chat may have half of each, so that it cannot silence the others. */
  static final int MAX_JOBS = 2_000;

  static final int MAX_BYTES = 100_000_000;

  /**
   * How long a caller waits to learn whether the node takes its job. Some give up after five
   * seconds, and would then send it again.
   */
  private static final long PATIENCE_MS = 3_000;

  private static final int SENDERS = 2;
  private static final Backoff PAUSES = new Backoff(250, 15_000);
  private static final Logger LOG = LoggerFactory.getLogger(SendQueue.class);

  /**
   * A job in the queue.
   *
   * @param answer completes when its caller need not wait any longer; it fails if the job is
   *     refused before that
   */
  private record Entry(int number, int bytes, CompletableFuture<Void> answer) {}

  /** The jobs of one chat. No lane holds up another. */
  private static final class Lane {
    final Deque<Entry> entries = new ArrayDeque<>();

    /** How often its first job has failed. */
    int failures;
  }

  private final ChatClient client;
  private final ResumableSender sender;
  private final Numbers numbers;

  /** It has the size of each job, by its number and in their order. The jobs are its children. */
  private final Document index;

  private final Map<Recipient, Lane> lanes = new HashMap<>();
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(SENDERS, work -> new Thread(work, "parley-bot-sender"));

  /** Starts to send what an earlier program has left. */
  SendQueue(ChatClient client, Document root, Numbers numbers) {
    this.client = client;
    this.sender = new ResumableSender(client);
    this.numbers = numbers;

    this.index = root.child("queue");
    for (Map.Entry<String, Object> left : index.json()) {
      int number = Integer.parseInt(left.getKey());
      enqueue(jobOf(number).chat(), number, (Integer) left.getValue()).answer.complete(null);
    }
  }

  /** Accepts a job without a file. Of a message that is too long, the whole goes as a file. */
  int add(Job job) {
    Text text = job.text();
    return job.kind() != Job.Kind.MESSAGE || text.fits()
        ? add(job, new byte[0])
        : add(job.withFile("message.txt", text.beginning()), text.bytes());
  }

  /**
   * Accepts a job, and returns its number when it is sent or has to wait. It throws if the queue is
   * full, or if the node refuses the job at once.
   */
  int add(Job job, byte[] file) {
    if (!job.text().fits()) {
      throw CallRefused.badRequest("the text has more than " + Text.MAX_BYTES + " bytes");
    }
    Entry entry = store(job, file);
    await(
        Future.fromCompletionStage(
            entry.answer.completeOnTimeout(null, PATIENCE_MS, TimeUnit.MILLISECONDS)));
    return entry.number;
  }

  private synchronized Entry store(Job job, byte[] file) {
    List<Entry> waiting = lanes.values().stream().flatMap(lane -> lane.entries.stream()).toList();
    int bytes = job.text().bytes().length + file.length;
    requireRoom(waiting, bytes, 1);
    requireRoom(lanes.getOrDefault(job.chat(), new Lane()).entries, bytes, 2);
    int number =
        index
            .storage()
            .write(
                () -> {
                  int next = numbers.next(new Numbers.Target(job.chat(), null, true));
                  index.child(next).set(job.toJson());
                  fileOf(next).setBytes(file);
                  index.set(index.json().put(String.valueOf(next), bytes));
                  return next;
                });
    return enqueue(job.chat(), number, bytes);
  }

  /**
   * @param parts the entries may take one of so many parts of the queue
   */
  private static void requireRoom(Collection<Entry> waiting, int bytes, int parts) {
    if (waiting.size() >= MAX_JOBS / parts
        || waiting.stream().mapToInt(Entry::bytes).sum() + bytes > MAX_BYTES / parts) {
      throw new CallRefused(
          429, "the queue is full: " + waiting.size() + " messages wait to be sent");
    }
  }

  private synchronized Entry enqueue(Recipient chat, int number, int bytes) {
    Entry entry = new Entry(number, bytes, new CompletableFuture<>());
    Lane lane = lanes.computeIfAbsent(chat, any -> new Lane());
    lane.entries.add(entry);
    if (lane.failures > 0) {
      entry.answer.complete(null);
    } else if (lane.entries.size() == 1) {
      threads.execute(() -> attempt(chat, entry));
    }
    return entry;
  }

  private void attempt(Recipient chat, Entry entry) {
    try {
      RuntimeException refusal = sendAndRemove(chat, entry.number);
      advance(chat);
      if (refusal == null) {
        entry.answer.complete(null);
      } else if (!entry.answer.completeExceptionally(refusal)) {
        LOG.warn(
            "Message {} for {} was refused, and is dropped: {}",
            entry.number,
            chat,
            reasonOf(refusal));
      }
    } catch (RuntimeException failure) {
      retryLater(chat, entry, failure);
    }
  }

  /** Returns why the job was refused for good, or null. It throws if the job has to wait. */
  private RuntimeException sendAndRemove(Recipient chat, int number) {
    Hash id;
    try {
      id = send(jobOf(number), number);
    } catch (RuntimeException failure) {
      if (threads.isShutdown() || sender.mayPass(chat, failure)) {
        throw failure;
      }
      index.atomically(() -> remove(number));
      return failure;
    }
    index.atomically(
        () -> {
          numbers.put(number, new Numbers.Target(chat, id, true));
          remove(number);
        });
    return null;
  }

  /** Returns the id of a message, and null for a change. */
  private Hash send(Job job, int number) {
    Hash target = numbers.message(job.target()).map(Numbers.Target::id).orElse(null);
    if (job.kind() == Job.Kind.MESSAGE) {
      Outgoing message =
          outgoing(job, number).withReplyTo(target).withConcern(WriteConcern.COMMITTED);
      return sender.send(job.chat(), message, journalOf(number).store());
    } else if (target == null) {
      throw CallRefused.badRequest("message not found");
    }
    Text text = job.text();
    await(
        switch (job.kind()) {
          case EDIT -> client.edit(job.chat(), target, text.words(), text.markup());
          case REACTION -> client.react(job.chat(), target, text.words());
          default -> client.delete(job.chat(), List.of(target));
        });
    return null;
  }

  private Outgoing outgoing(Job job, int number) {
    if (job.poll() != null) {
      return Outgoing.of(job.poll());
    }
    Outgoing text = Outgoing.of(job.text().words()).withMarkup(job.text().markup());
    if (job.fileName() == null) {
      return text;
    }
    // The queue repeats it, and leaves the thread to other chats meanwhile.
    FileUpload file = FileUpload.of(job.fileName(), fileOf(number).store().read().view());
    return text.withFile(file.retryFor(Duration.ZERO));
  }

  private void remove(int number) {
    JsonObject rest = index.json();
    rest.remove(String.valueOf(number));
    index.set(rest);
    List.of(index.child(number), fileOf(number), journalOf(number)).forEach(Document::delete);
  }

  private synchronized void advance(Recipient chat) {
    Lane lane = lanes.get(chat);
    lane.entries.remove();
    if (lane.failures > 0) {
      LOG.warn("The messages for {} no longer wait", chat);
    }
    lane.failures = 0;
    Entry next = lane.entries.peek();
    if (next == null) {
      lanes.remove(chat);
    } else if (!threads.isShutdown()) {
      threads.execute(() -> attempt(chat, next));
    }
  }

  private synchronized void retryLater(Recipient chat, Entry entry, RuntimeException failure) {
    Lane lane = lanes.get(chat);
    lane.entries.forEach(one -> one.answer.complete(null));
    if (threads.isShutdown()) {
      return;
    } else if (lane.failures == 0) {
      LOG.warn("The messages for {} have to wait: {}", chat, reasonOf(failure));
    }
    long pauseMs = PAUSES.jittered(lane.failures++, SharedRandom.INSTANCE);
    threads.schedule(() -> attempt(chat, entry), pauseMs, TimeUnit.MILLISECONDS);
  }

  private static String reasonOf(Throwable failure) {
    return Printable.of(FailureText.of(failure));
  }

  private Job jobOf(int number) {
    return Job.of(index.child(number).json());
  }

  private Document fileOf(int number) {
    return index.child(number).child("file");
  }

  private Document journalOf(int number) {
    return index.child(number).child("journal");
  }

  /** What is not sent stays for the next start. */
  @Override
  public synchronized void close() {
    threads.shutdownNow();
  }
}
