package dev.parley.cli;

import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Recorder;

/**
 * The people in {@link EnduranceIT}. Each listens at one node with the Java client, and writes to
 * five others at any node. Of ten messages, one waits to be committed and one to be replicated. For
 * every ten messages somebody reads a page, and now and then a listener moves to the next node with
 * its cursor. One thread at a time may send.
 */
final class Chatter {

  private static final int FRIENDS = 5;
  private static final int CLIENTS_FOR_EACH_NODE = 4;

  /** At full speed, so many messages are between their sender and their listener. */
  private static final int ON_THEIR_WAY = 200;

  /** From the time when a message was due until its answer, in microseconds. */
  final Recorder answerMicros = new Recorder(3);

  /** The same until its recipient had it. */
  final Recorder deliveryMicros = new Recorder(3);

  final LongAdder delivered = new LongAdder();
  final LongAdder repeated = new LongAdder();
  final LongAdder moves = new LongAdder();
  final LongAdder failures = new LongAdder();
  final AtomicReference<String> firstFailure = new AtomicReference<>();

  /** How often each status was the answer to a message. */
  final Map<String, Long> statuses = new ConcurrentHashMap<>();

  private final Vertx vertx;
  private final List<URI> nodes;
  private final int messagesToAMove;
  private final Random random = new Random(1);
  private final List<Person> people = new ArrayList<>();
  private final List<ParleyClientImpl> senders = new ArrayList<>();
  private final Map<Long, Long> dueNanos = new ConcurrentHashMap<>();
  private final LongAdder unanswered = new LongAdder();
  private volatile long sent;

  Chatter(Vertx vertx, List<URI> nodes, List<SigningKey> keys) {
    this.vertx = vertx;
    this.nodes = nodes;
    this.messagesToAMove = Math.min(100, keys.size());
    for (int i = 0; i < CLIENTS_FOR_EACH_NODE * nodes.size(); i++) {
      senders.add(client(i % nodes.size(), keys.get(0)));
    }
    for (SigningKey key : keys) {
      Person person = new Person(key, people.size());
      people.add(person);
      person.listenAtNextNode();
    }
  }

  private ParleyClientImpl client(int node, SigningKey key) {
    return ParleyClientImpl.create(vertx, ClientOptions.of(nodes.get(node), key));
  }

  boolean allListen() {
    return people.stream().allMatch(person -> person.isReady);
  }

  long sent() {
    return sent;
  }

  /** The messages that their recipients have not got yet, and the requests without an answer. */
  long outstanding() {
    return dueNanos.size() + unanswered.sum();
  }

  /** Sends as fast as the messages reach their recipients, so no node can fall behind. */
  void sendAtFullSpeed(long seconds) {
    long end = System.nanoTime() + seconds * 1_000_000_000;
    while (System.nanoTime() - end < 0) {
      if (dueNanos.size() < ON_THEIR_WAY) {
        send(System.nanoTime());
      } else {
        LockSupport.parkNanos(2_000_000);
      }
    }
  }

  /** Sends at a fixed rate, however slow the answers are. */
  void send(long count, double eachSecond) {
    long start = System.nanoTime();
    for (long i = 0; i < count; i++) {
      long due = start + (long) (i * 1e9 / eachSecond);
      while (System.nanoTime() - due < 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      send(due);
    }
  }

  private void send(long due) {
    long number = sent++;
    int from = random.nextInt(people.size());
    Person friend = people.get((from + 1 + random.nextInt(FRIENDS)) % people.size());
    Recipient to = new Recipient.Peer(friend.key.address());
    ParleyClientImpl client =
        senders.get(random.nextInt(senders.size())).signedBy(people.get(from).key);
    byte[] noise = new byte[150];
    random.nextBytes(noise);
    Draft draft = Draft.text(number + " " + Base64.getEncoder().encodeToString(noise));
    dueNanos.put(number, due);
    watch(
        client
            .send(to, draft, concern(number))
            .andThen(
                answer -> {
                  if (answer.succeeded()) {
                    answerMicros.recordValue((System.nanoTime() - due) / 1_000);
                    statuses.merge(answer.result().status(), 1L, Long::sum);
                  } else {
                    dueNanos.remove(number);
                  }
                }));
    if (number % 10 == 0) {
      watch(client.requests().get(to.path() + "/messages?limit=20", page -> page));
    }
    if (number % messagesToAMove == 0) {
      people.get(random.nextInt(people.size())).listenAtNextNode();
      moves.increment();
    }
  }

  private static WriteConcern concern(long number) {
    return switch ((int) (number % 10)) {
      case 3 -> WriteConcern.COMMITTED;
      case 7 -> WriteConcern.REPLICATED;
      default -> WriteConcern.ACCEPTED;
    };
  }

  private void watch(Future<?> request) {
    unanswered.increment();
    request.onFailure(this::fail).onComplete(done -> unanswered.decrement());
  }

  private void fail(Object what) {
    firstFailure.compareAndSet(null, what.toString());
    failures.increment();
  }

  private final class Person {

    private final SigningKey key;
    private int node;
    private volatile ParleyClientImpl listening;
    private volatile String cursor;
    private volatile boolean isReady;

    Person(SigningKey key, int node) {
      this.key = key;
      this.node = node;
    }

    void listenAtNextNode() {
      node = (node + 1) % nodes.size();
      ParleyClientImpl before = listening;
      ParleyClientImpl client = client(node, key);
      listening = client;
      if (before != null) {
        before.close();
      }
      client
          .events(cursor)
          .exceptionHandler(Chatter.this::fail)
          .handler(
              event -> {
                if (listening == client) {
                  got(event);
                }
              });
    }

    private void got(LiveEvent event) {
      if (event instanceof LiveEvent.NewMessage message && !message.own()) {
        String text = message.message().text();
        Long due = dueNanos.remove(Long.parseLong(text.substring(0, text.indexOf(' '))));
        if (due == null) {
          repeated.increment();
        } else {
          deliveryMicros.recordValue((System.nanoTime() - due) / 1_000);
          delivered.increment();
        }
      } else if (event instanceof LiveEvent.Resync
          || event instanceof LiveEvent.Interrupted
          || event instanceof LiveEvent.Rejected) {
        fail(event);
      }
      cursor = event.cursor();
      isReady |= event instanceof LiveEvent.Ready;
    }
  }
}
