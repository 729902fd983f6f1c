package dev.parley.cli.load;

import dev.parley.base.BaseUrl;
import dev.parley.cli.load.LoadPlan.Mode;
import dev.parley.client.WriteConcern;
import dev.parley.client.http.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/// Load on one node: prefill, warm-up, and any number of measurements.
public final class LoadRun {

  private static final int PREFILL_DEPTH = 4;
  private static final int INBOX_USERS = 8;
  private static final int LEAD_IN_SECONDS = 2;
  private static final int TOO_MANY_REQUESTS = 429;

  /// About how much faster a closed loop gets once the generator no longer signs during the run.
  private static final double GAIN_BY_SIGNING_AHEAD = 1.4;

  private final LoadPlan plan;
  private final PrintWriter progress;
  private final LoadTarget target;
  private final LoadUsers users;
  private final RequestBytes requests;
  private int leadInSeconds;

  /// The expected requests per second in a closed loop; 0 if no warm-up has shown that.
  private int expectedRate;

  public LoadRun(LoadPlan plan, LoadTarget target, PrintWriter progress) {
    this.plan = plan;
    this.target = target;
    this.progress = progress;
    users = new LoadUsers(plan.users(), plan.seed(), target.id());
    requests =
        new RequestBytes(
            target.url().getHost() + ":" + target.port(), BaseUrl.prefix(target.url()), plan);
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
    try (LoadLoop loop = new LoadLoop(target, plan.connections(), 1, supply, recorder)) {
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
          LoadLoop loop =
              new LoadLoop(target, plan.connections(), PREFILL_DEPTH, supply, recorder)) {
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
        progress.println(LoadReport.RATE_LIMITED);
        progress.flush();
        TimeUnit.SECONDS.sleep(1);
      }
    }
    commit();
    report(what, count, count, began);
  }

  /// Sends one write and waits for its commit. The log is sequential, so that commits all others.
  private void commit() throws IOException {
    LatencyRecorder recorder = new LatencyRecorder();
    RequestSupply one =
        supply(1, (index, timestamp) -> randomMessage(index, WriteConcern.COMMITTED, timestamp));
    try (one;
        LoadLoop loop = new LoadLoop(target, 1, 1, one, recorder)) {
      loop.run(System.nanoTime(), Long.MAX_VALUE, 0, () -> {});
    }
    if (recorder.allSuccesses() != 1) {
      throw new IOException("the node did not commit: " + recorder.failures());
    }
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
    int from = random.nextInt(users.count());
    int to = (from + 1 + random.nextInt(users.count() - 1)) % users.count();
    return requests.send(users.author(from), users.address(to), concern, random, timestamp);
  }

  private byte[] chatMessage(long index, long timestamp) {
    int chat = (int) (index % plan.chats());
    boolean first = index / plan.chats() % 2 == 0;
    RequestSigner from = users.author(first ? one(chat) : other(chat));
    return requests.send(
        from,
        users.address(first ? other(chat) : one(chat)),
        WriteConcern.ACCEPTED,
        random(index),
        timestamp);
  }

  private byte[] inboxMessage(long index, long timestamp) {
    int reader = (int) (index / LoadPlan.INBOX_LINES);
    int line = (int) (index % LoadPlan.INBOX_LINES);
    RequestSigner from = users.author((reader + 1 + line) % users.count());
    return requests.send(
        from, users.address(reader), WriteConcern.ACCEPTED, random(index), timestamp);
  }

  private byte[] read(long index, long timestamp) {
    int chat = random(index).nextInt(plan.chats());
    return requests.latest(users.author(one(chat)), users.address(other(chat)), timestamp);
  }

  private int one(int chat) {
    return chat % users.count();
  }

  private int other(int chat) {
    int distance = 1 + chat / users.count() % (users.count() - 1);
    return (one(chat) + distance) % users.count();
  }

  /// Creates a random generator whose seed includes the time, so that two runs send different
  /// messages.
  private static SplittableRandom random(long index) {
    return new SplittableRandom(System.nanoTime() ^ index * 0x9e3779b97f4a7c15L);
  }
}
