package dev.parley.client.histories;

import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Runs the Java clients of one random history, with a clock that skips ahead. Each line of the
/// input is a question in JSON. Each line of the output answers one, or has news of a client.
/// `src/test/web/support/histories/jvm.ts` is the other side.
public final class SteeredDevices {

  /// All clients share one event loop. So a task on it sees whether they have work.
  final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

  final ContextInternal loop = (ContextInternal) vertx.getOrCreateContext();

  private final PrintStream output;
  private final Map<Integer, SteeredDevice> devices = new ConcurrentHashMap<>();
  private final Set<Pause> pauses = ConcurrentHashMap.newKeySet();
  private volatile long aheadMs;

  private record Pause(long dueMs, Promise<Void> end) {}

  private SteeredDevices(long aheadMs, PrintStream output) {
    this.aheadMs = aheadMs;
    this.output = output;
  }

  /// Ends with its input.
  public static void run(long aheadMs, BufferedReader input, PrintStream output)
      throws IOException, SQLException {
    SteeredDevices all = new SteeredDevices(aheadMs, output);
    try {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        all.answer(new JsonObject(line));
      }
    } finally {
      for (SteeredDevice device : all.devices.values()) {
        device.kill();
      }
      all.vertx.close();
    }
  }

  private void answer(JsonObject question) {
    JsonObject answer = JsonObject.of("question", question.getValue("question"));
    Future<?> result;
    try {
      result = carryOut(question);
    } catch (IOException | SQLException | RuntimeException e) {
      result = Future.failedFuture(e);
    }
    result.onComplete(
        value -> tell(answer.put("result", value)),
        failure ->
            tell(
                SteeredDevice.isExpected(failure)
                    ? answer.put("refusal", failure.toString())
                    : answer.put("failure", traceOf(failure))));
  }

  private Future<?> carryOut(JsonObject question) throws IOException, SQLException {
    Integer id = question.getInteger("client");
    switch (question.getString("command")) {
      case "isBusy" -> {
        return isAtRest(() -> devices.values().stream().allMatch(SteeredDevice::isIdle))
            .map(isAtRest -> !isAtRest);
      }
      case "setClock" -> setClock(question.getLong("aheadMs"));
      case "start" -> devices.put(id, new SteeredDevice(this, id, question));
      case "kill" -> devices.remove(id).kill();
      default -> {
        return devices.get(id).carryOut(question);
      }
    }
    return Future.succeededFuture();
  }

  void tell(JsonObject line) {
    output.println(line.encode());
  }

  static String traceOf(Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  /// It looks twice. In between, the event loop reads the events that have reached its sockets.
  Future<Boolean> isAtRest(BooleanSupplier isIdle) {
    BooleanSupplier look =
        () ->
            isIdle.getAsBoolean()
                && ((SingleThreadEventExecutor) loop.nettyEventLoop()).pendingTasks() == 0;
    return inAMoment(look)
        .compose(first -> first ? inAMoment(look) : Future.succeededFuture(false));
  }

  private Future<Boolean> inAMoment(BooleanSupplier look) {
    Promise<Boolean> seen = Promise.promise();
    loop.nettyEventLoop()
        .schedule(() -> seen.complete(look.getAsBoolean()), 1, TimeUnit.MILLISECONDS);
    return seen.future();
  }

  long nowMs() {
    return System.currentTimeMillis() + aheadMs;
  }

  /// Completes when so much time has passed or was skipped.
  Future<Void> pause(long ms) {
    Pause pause = new Pause(nowMs() + ms, ((ContextInternal) vertx.getOrCreateContext()).promise());
    pauses.add(pause);
    endInTime(pause);
    return pause.end.future();
  }

  private void endInTime(Pause pause) {
    long leftMs = pause.dueMs - nowMs();
    if (leftMs > 0) {
      loop.setTimer(leftMs, _ -> end(pause));
    } else {
      end(pause);
    }
  }

  private void end(Pause pause) {
    pauses.remove(pause);
    pause.end.tryComplete();
  }

  private void setClock(long ms) {
    aheadMs = ms;
    List.copyOf(pauses).stream()
        .sorted(Comparator.comparingLong(Pause::dueMs))
        .forEach(this::endInTime);
  }
}
