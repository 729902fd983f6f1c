package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.Purge;
import dev.parley.crypto.SigningKey;
import dev.parley.node.files.SampleFile;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The people of a private network in {@link KillIT}, each task on a thread of its own. Ada writes
 * to Ben, changes groups and uploads files. She also lets in spammers, and purges what they wrote.
 * Every answer goes into the {@link Ledger}.
 */
final class Workload {

  /** More than one slice of a purge, so that a kill can fall between two slices. */
  private static final int SPAM = 300;

  private interface Task {
    void run(Random random) throws Exception;
  }

  /** A chat as Ben sees it, and the messages in it that were acknowledged. */
  private record Chat(Recipient forBen, Set<Hash> messages) {}

  /** The size and the seed of a file, which give its bytes. */
  private record Sample(long size, long seed) {}

  private record Announced(SampleFile file, Hash record) {}

  /** A spammer's work goes on after a kill, and so does the purge of it. */
  private static final class Spammer {
    private final SigningKey key = SigningKey.random();
    private final Set<Hash> messages = ConcurrentHashMap.newKeySet();
    private Announced upload;
    private Purge purge;
  }

  private final Vertx vertx;
  private final InstantSource clock;
  private final Ledger ledger;
  private final SigningKey adaKey;
  private final SigningKey benKey;
  private final List<Chat> chats = new CopyOnWriteArrayList<>();
  private final Map<FileRef, Sample> files = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final AtomicInteger answers = new AtomicInteger();
  private final AtomicInteger uploading = new AtomicInteger();
  private final AtomicInteger purges = new AtomicInteger();
  private final AtomicInteger withdrawals = new AtomicInteger();
  private ParleyClientImpl ada;
  private ParleyClientImpl ben;
  private Spammer spammer;
  private Chat lastPurged;
  private Chat unchecked;
  private volatile boolean ending;

  Workload(Vertx vertx, InstantSource clock, Ledger ledger, SigningKey ada, SigningKey ben) {
    this.vertx = vertx;
    this.clock = clock;
    this.ledger = ledger;
    this.adaKey = ada;
    this.benKey = ben;
    chats.add(new Chat(new Recipient.Peer(ada.address()), ConcurrentHashMap.newKeySet()));
  }

  void start(URI node, Random random) {
    connect(node);
    ending = false;
    answers.set(0);
    unchecked = lastPurged;
    for (Task task : List.<Task>of(this::talk, this::runGroup, this::share, this::spamAndPurge)) {
      Random own = new Random(random.nextLong());
      Thread thread = new Thread(() -> repeat(task, own), "workload");
      threads.add(thread);
      thread.start();
    }
  }

  private void connect(URI node) {
    ada = ParleyClientImpl.create(vertx, ClientOptions.of(node, adaKey).withClock(clock));
    ben = ada.signedBy(benKey);
  }

  private void repeat(Task task, Random random) {
    try {
      while (!ending) {
        task.run(random);
      }
    } catch (Exception | AssertionError e) {
      // A killed node breaks connections. It never refuses a request.
      if (!ending || e instanceof AssertionError || e.getCause() instanceof ApiException) {
        failures.add(e);
      }
    }
  }

  /** The tasks end after their present step, and broken connections are expected from now on. */
  void windDown() {
    ending = true;
  }

  void awaitEnd() throws Exception {
    for (Thread thread : threads) {
      thread.join();
    }
    threads.clear();
    await(ada.close());
    requireNoFailure();
  }

  private void requireNoFailure() {
    if (!failures.isEmpty()) {
      throw new AssertionError("a request has failed", failures.get(0));
    }
  }

  /** The acknowledged messages since the start. Fails if a request has failed. */
  int answers() {
    requireNoFailure();
    return answers.get();
  }

  boolean isUploading() {
    return uploading.get() > 0;
  }

  int purges() {
    return purges.get();
  }

  int withdrawals() {
    return withdrawals.get();
  }

  private void talk(Random random) throws Exception {
    send(ada, toBen(), 8, random, chats.get(0).messages());
  }

  private void runGroup(Random random) throws Exception {
    Map<Address, Role> members = Map.of(benKey.address(), Role.MEMBER);
    Hash group = op(ada.groups().create(ChatKind.GROUP, "Crew", members)).chat();
    Chat chat = new Chat(new Recipient.Group(group), ConcurrentHashMap.newKeySet());
    chats.add(chat);
    for (int i = 0; i < 5 && !ending; i++) {
      op(ada.groups().setTitle(group, "Crew " + i));
      for (int j = 0; j < 5; j++) {
        send(ada, chat.forBen(), 4, random, chat.messages());
      }
    }
  }

  private void share(Random random) throws Exception {
    SampleFile file = announce(ada, random).file();
    upload(ada, file);
    if (random.nextInt(3) == 0) {
      ledger.withdrawing(file.ref());
      ledger.stored(Domain.FILES, await(ada.putFile(toBen(), file.id(), 0)));
      ledger.withdrawn(file.ref());
      withdrawals.incrementAndGet();
    }
    // Without this, files would take most of the time.
    for (int i = 0; i < 10 && !ending; i++) {
      send(ada, toBen(), 1, random, chats.get(0).messages());
    }
  }

  /** Does the next step, so that it can go on after a kill. */
  private void spamAndPurge(Random random) throws Exception {
    if (unchecked != null) {
      // The node is still deleting these records, or a kill has interrupted that.
      requireServed(unchecked, ledger.purged());
      unchecked = null;
    }
    if (spammer == null) {
      Spammer next = new Spammer();
      op(NetworkClient.of(ada).add(next.key.address(), Role.MEMBER));
      chats.add(chatOf(next));
      spammer = next;
    }
    ParleyClientImpl client = ada.signedBy(spammer.key);
    if (spammer.upload == null) {
      spammer.upload = announce(client, random);
      upload(client, spammer.upload.file());
    } else if (spammer.messages.size() < SPAM) {
      send(client, toBen(), 30, random, spammer.messages);
    } else {
      purge(random);
    }
  }

  private void purge(Random random) throws Exception {
    if (spammer.purge == null) {
      spammer.purge = anyPurge(random);
    }
    List<Hash> taken = new ArrayList<>(spammer.messages);
    taken.add(spammer.upload.record());
    ledger.purging(taken);
    op(NetworkClient.of(ada).purge(spammer.purge));
    ledger.purged(taken);
    purges.incrementAndGet();
    lastPurged = chatOf(spammer);
    unchecked = lastPurged;
    spammer = null;
  }

  /** A purge of the spammer's messages and file: by their ids, by their chat or by their author. */
  private Purge anyPurge(Random random) {
    List<Hash> ids = new ArrayList<>(spammer.messages);
    ids.add(Purge.idOfFile(spammer.key.address(), spammer.upload.file().id()));
    Hash chat = toBen().chat(spammer.key.address());
    return switch (random.nextInt(3)) {
      case 0 -> new Purge(ids, List.of(), List.of(), false);
      case 1 -> new Purge(List.of(), List.of(chat), List.of(), false);
      default -> new Purge(List.of(), List.of(), List.of(spammer.key.address()), false);
    };
  }

  private static Chat chatOf(Spammer spammer) {
    return new Chat(new Recipient.Peer(spammer.key.address()), spammer.messages);
  }

  private Recipient toBen() {
    return new Recipient.Peer(benKey.address());
  }

  private Receipt op(Future<Receipt> sending) throws Exception {
    Receipt receipt = await(sending);
    ledger.stored(Domain.MEMBERS, receipt);
    return receipt;
  }

  private void send(ParleyClientImpl from, Recipient to, int count, Random random, Set<Hash> noted)
      throws Exception {
    List<Future<Receipt>> sent = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      // Random bytes, because the store would compress a repeated letter to nothing.
      byte[] text = new byte[12 + random.nextInt(random.nextInt(20) == 0 ? 3_000 : 200)];
      random.nextBytes(text);
      WriteConcern concern = random.nextBoolean() ? WriteConcern.ACCEPTED : WriteConcern.COMMITTED;
      sent.add(
          from.send(to, Draft.text(Base64.getEncoder().encodeToString(text)), concern)
              .andThen(
                  answer -> {
                    if (answer.succeeded()) {
                      ledger.stored(Domain.MESSAGES, answer.result());
                      noted.add(answer.result().key());
                      answers.incrementAndGet();
                    }
                  }));
    }
    await(Future.join(sent));
  }

  /** Writes the record of a new file. */
  private Announced announce(ParleyClientImpl author, Random random) throws Exception {
    Sample sample = new Sample(1_000 + random.nextInt(600_000), random.nextLong());
    SampleFile file = SampleFile.of(author.address(), sample.size(), sample.seed());
    Receipt receipt = await(author.putFile(toBen(), file.id(), file.size()));
    ledger.announced(file.ref(), receipt);
    files.put(file.ref(), sample);
    return new Announced(file, receipt.key());
  }

  private void upload(ParleyClientImpl author, SampleFile file) throws Exception {
    uploading.incrementAndGet();
    try {
      for (int index = Ledger.LIST; index < file.pieces().size(); index++) {
        await(author.requests().putBytes(path(file.ref(), index), bytes(file, index)));
        ledger.uploaded(file.ref(), index);
      }
    } finally {
      uploading.decrementAndGet();
    }
  }

  private static String path(FileRef file, int index) {
    String part = index == Ledger.LIST ? "list" : "pieces/" + index;
    return "/files/" + file.author() + "/" + file.id() + "/" + part;
  }

  private static byte[] bytes(SampleFile file, int index) {
    return (index == Ledger.LIST ? file.list() : file.piece(index)).view();
  }

  /** Ben reads all chats and files: he gets what must be kept, and nothing that was purged. */
  void requireAllServed(URI node) throws Exception {
    connect(node);
    Set<Hash> purged = ledger.purged();
    for (Chat chat : chats) {
      if (chat.messages().stream().anyMatch(key -> ledger.mustKeep(key) || purged.contains(key))) {
        requireServed(chat, purged);
      }
    }
    for (Map.Entry<FileRef, Sample> entry : files.entrySet()) {
      FileRef ref = entry.getKey();
      if (ledger.isDead(ref)) {
        Future<String> refusal =
            ben.requests()
                .getBytes(path(ref, 0), any -> true)
                .map("served")
                .otherwise(e -> e instanceof ApiException api ? api.code() : e.toString());
        assertThat(await(refusal)).isEqualTo("no_file");
      }
      for (int index : ledger.piecesToKeep(ref)) {
        Sample sample = entry.getValue();
        assertThat(await(ben.requests().getBytes(path(ref, index), any -> true)))
            .isEqualTo(bytes(SampleFile.of(ref.author(), sample.size(), sample.seed()), index));
      }
    }
    await(ada.close());
  }

  private void requireServed(Chat chat, Set<Hash> purged) throws Exception {
    Set<Hash> served = new HashSet<>();
    MessageFilter filter = MessageFilter.since(null, 500);
    for (String next = ""; next != null; filter = filter.next(next)) {
      MessagePage page = await(ben.messages(chat.forBen(), filter));
      assertThat(page.rejected()).isEmpty();
      page.messages().forEach(message -> served.add(message.key()));
      next = page.next();
    }
    assertThat(served).as("purged, but served").noneMatch(purged::contains);
    assertThat(chat.messages())
        .as("acknowledged, but not served")
        .noneMatch(key -> ledger.mustKeep(key) && !served.contains(key));
  }
}
