package dev.parley.cli.load;

import dev.parley.cli.load.LoadChats.Membership;
import dev.parley.cli.load.LoadPlan.Mode;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Load on one node: prefill, warm-up, and any number of measurements.
public final class LoadRun {

  private static final int INBOX_USERS = 8;
  private static final int LEAD_IN_SECONDS = 2;
  private static final int SENDS_PER_NEW_DIALOG = 100;
  private static final int MAX_ATTEMPTS = 10;
  private static final int CONFLICT = 409;
  private static final int TOO_MANY_REQUESTS = 429;

  /// About how much faster a closed loop gets once the generator no longer signs during the run.
  private static final double GAIN_BY_SIGNING_AHEAD = 1.4;

  private final LoadPlan plan;
  private final PrintWriter progress;
  private final LoadTarget target;
  private final LoadUsers users;
  private final LoadChats chats;
  private final RequestBytes requests;
  private int leadInSeconds;

  /// The expected requests per second in a closed loop; 0 if no warm-up has shown that.
  private int expectedRate;

  public LoadRun(LoadPlan plan, LoadTarget target, PrintWriter progress) {
    this.plan = plan;
    this.target = target;
    this.progress = progress;
    users = new LoadUsers(plan.users(), plan.seed(), target.id());
    chats = new LoadChats(users, plan.chats());
    requests = new RequestBytes(target, plan);
  }

  public List<RequestSigner> users() {
    return IntStream.range(0, users.count()).mapToObj(users::author).toList();
  }

  /// Creates the groups of the load, unless an earlier run has done so. Call it first.
  public void createGroups() throws IOException, InterruptedException {
    for (LoadChats.Group group : chats.groups()) {
      LatencyRecorder response = sendOne((_, timestamp) -> requests.create(group, timestamp));
      if (response.allSuccesses() + response.count(CONFLICT) == 0) {
        throw new IOException("the node did not create a group: " + response.failures());
      }
    }
  }

  /// Stores the messages that the load will read.
  public void prefill() throws IOException, InterruptedException {
    if (plan.mode() == Mode.INBOX) {
      long lines = (long) INBOX_USERS * LoadPlan.INBOX_LINES;
      fill("inboxes", lines, this::inboxMessage);
    }
    if (plan.prefill() > 0) {
      fill("prefill", plan.prefill(), this::chatMessage);
    }
  }

  /// Runs the load without measuring. The last two seconds of the warm-up are left to each later
  /// measurement, which opens new connections.
  public void warmUp(int rate, int seconds) throws IOException {
    leadInSeconds = Math.min(LEAD_IN_SECONDS, seconds);
    if (seconds > leadInSeconds) {
      progress.printf(Locale.ROOT, "warming up for %d s…%n", seconds);
      progress.flush();
      try (RequestSupply supply = supply(Long.MAX_VALUE, this::request)) {
        LoadReport report = run(supply, rate, 0, seconds - leadInSeconds);
        expectedRate = (int) (report.throughput().max() * GAIN_BY_SIGNING_AHEAD);
      }
    }
  }

  /// Runs one measurement, with requests that are signed before it begins.
  ///
  /// @param rate requests per second (open loop), or 0 to send as fast as responses arrive (closed
  ///   loop)
  public LoadReport measure(int rate, int seconds) throws IOException {
    progress.printf(Locale.ROOT, "signing, then measuring for %d s…%n", seconds);
    progress.flush();
    try (RequestSupply supply = supply(Long.MAX_VALUE, this::request)) {
      long maxBytes = Runtime.getRuntime().maxMemory() / 4;
      supply.signAhead(rate == 0 ? expectedRate : rate, leadInSeconds + seconds, maxBytes);
      // Otherwise this process would pause to promote those requests, which would count as latency.
      System.gc();
      return run(supply, rate, leadInSeconds, seconds);
    }
  }

  private LoadReport run(RequestSupply supply, int rate, int leadIn, int seconds)
      throws IOException {
    LatencyRecorder recorder = new LatencyRecorder();
    CpuWindow node = new CpuWindow(target.pid().stream().mapToObj(ProcessUsage::new).findFirst());
    CpuWindow self = new CpuWindow(Optional.of(new ProcessUsage(ProcessHandle.current().pid())));
    Runnable sample =
        () -> {
          node.sample(recorder.inWindow());
          self.sample(recorder.inWindow());
        };
    try (LoadLoop loop = new LoadLoop(target, plan.connections(), supply, recorder)) {
      long start = System.nanoTime();
      long from = start + TimeUnit.SECONDS.toNanos(leadIn);
      long to = from + TimeUnit.SECONDS.toNanos(seconds);
      recorder.measure(from, to);
      loop.run(start, to, rate, sample);
    }
    // Builds the report after closing the loop, which counts the requests in flight as unanswered.
    return LoadReport.of(recorder, seconds, node, self);
  }

  /// Sends `count` messages through the API and waits until the last is committed.
  private void fill(String what, long count, RequestSupply.Signer signer)
      throws IOException, InterruptedException {
    long done = 0;
    long began = System.nanoTime();
    while (done < count) {
      long missing = count - done;
      long offset = done;
      LatencyRecorder recorder = new LatencyRecorder();
      try (RequestSupply supply =
              supply(missing, (index, timestamp) -> signer.sign(offset + index, timestamp));
          LoadLoop loop = new LoadLoop(target, plan.connections(), supply, recorder)) {
        loop.run(
            System.nanoTime(),
            Long.MAX_VALUE,
            0,
            () -> report(what, offset + recorder.allSuccesses(), count, began));
      }
      done += recorder.allSuccesses();
      if (recorder.allSuccesses() == 0) {
        throw new IOException("the node accepted none of the messages: " + recorder.failures());
      }
      if (recorder.count(TOO_MANY_REQUESTS) > 0) {
        backOff();
      }
    }
    commit();
    report(what, count, count, began);
  }

  /// Sends one write and waits for its commit. The log is sequential, so that commits all others.
  private void commit() throws IOException, InterruptedException {
    LatencyRecorder response =
        sendOne((index, timestamp) -> randomMessage(index, WriteConcern.COMMITTED, timestamp));
    if (response.allSuccesses() != 1) {
      throw new IOException("the node did not commit: " + response.failures());
    }
  }

  /// Sends one request, and retries while the node's rate limits reject it.
  private LatencyRecorder sendOne(RequestSupply.Signer signer)
      throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      LatencyRecorder recorder = new LatencyRecorder();
      try (RequestSupply one = supply(1, signer);
          LoadLoop loop = new LoadLoop(target, 1, one, recorder)) {
        loop.run(System.nanoTime(), Long.MAX_VALUE, 0, () -> {});
      }
      if (recorder.count(TOO_MANY_REQUESTS) == 0 || attempt == MAX_ATTEMPTS) {
        return recorder;
      }
      backOff();
    }
  }

  private void backOff() throws InterruptedException {
    progress.println(LoadReport.RATE_LIMITED);
    progress.flush();
    TimeUnit.SECONDS.sleep(1);
  }

  private void report(String what, long done, long count, long began) {
    double seconds = Math.max(1, System.nanoTime() - began) / 1e9;
    progress.printf(Locale.ROOT, "%s: %,d of %,d, %,.0f/s%n", what, done, count, done / seconds);
    progress.flush();
  }

  private static RequestSupply supply(long total, RequestSupply.Signer signer) {
    return new RequestSupply(total, signer, InstantSource.system());
  }

  private byte[] request(long index, long timestamp) {
    return switch (plan.mode()) {
      case WRITES -> randomMessage(index, plan.concern(), timestamp);
      case READS -> read(index, timestamp);
      case INBOX -> requests.inbox(users.author((int) (index % INBOX_USERS)), timestamp);
      case MIXED ->
          random(index).nextInt(100) < LoadPlan.MIXED_WRITES_PERCENT
              ? randomMessage(index, plan.concern(), timestamp)
              : read(index, timestamp);
    };
  }

  private byte[] randomMessage(long index, WriteConcern concern, long timestamp) {
    SplittableRandom random = random(index);
    Membership from = randomMember(random);
    if (index % SENDS_PER_NEW_DIALOG == SENDS_PER_NEW_DIALOG - 1) {
      byte[] stranger = new byte[Address.LENGTH];
      random.nextBytes(stranger);
      from = new Membership(from.user(), new Recipient.Peer(Address.of(stranger)));
    }
    return requests.send(from, concern, random, timestamp);
  }

  private byte[] chatMessage(long index, long timestamp) {
    Membership from = chats.member((int) (index % plan.chats()), index / plan.chats());
    return requests.send(from, WriteConcern.ACCEPTED, random(index), timestamp);
  }

  private byte[] inboxMessage(long index, long timestamp) {
    int reader = (int) (index / LoadPlan.INBOX_LINES);
    int line = (int) (index % LoadPlan.INBOX_LINES);
    Membership from =
        new Membership(
            users.author((reader + 1 + line) % users.count()),
            new Recipient.Peer(users.address(reader)));
    return requests.send(from, WriteConcern.ACCEPTED, random(index), timestamp);
  }

  private byte[] read(long index, long timestamp) {
    return requests.latest(randomMember(random(index)), timestamp);
  }

  private Membership randomMember(SplittableRandom random) {
    return chats.member(random.nextInt(plan.chats()), random.nextInt(Integer.MAX_VALUE));
  }

  /// Creates a random generator whose seed includes the time, so that two runs send different
  /// messages.
  private static SplittableRandom random(long index) {
    return new SplittableRandom(System.nanoTime() ^ index * 0x9e3779b97f4a7c15L);
  }
}
