package dev.parley.node.http;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreCondition.TableCheck;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.Warning;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/// A fake store whose faults a test chooses. It stores nothing.
public final class FaultyStore {

  /// The time of its newest message.
  public static final long NEWEST_MS = 1_767_225_600_000L;

  public final Queue<SignedRecord> taken = new ConcurrentLinkedQueue<>();
  public final AtomicReference<Refusal> fault = new AtomicReference<>();

  private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();
  private volatile boolean holding;
  private volatile boolean nonsense;
  private volatile List<Warning> warnings = List.of();

  void serve(Vertx vertx, Addresses addresses) {
    vertx.eventBus().<Submission>consumer(addresses.writer(), this::write);
    vertx.eventBus().<Query<?>>consumer(addresses.reader(), this::read);
  }

  /// From now on queries get an answer of the wrong type.
  void answersNonsense() {
    nonsense = true;
  }

  public void warns(Warning warning) {
    warnings = List.of(warning);
  }

  /// From now on nothing is answered until [#release].
  public void hold() {
    holding = true;
  }

  public int held() {
    return held.size();
  }

  public void release() {
    holding = false;
    for (Runnable answer = held.poll(); answer != null; answer = held.poll()) {
      answer.run();
    }
  }

  private void write(Message<Submission> message) {
    List<SignedRecord> records = message.body().records();
    taken.addAll(records);
    Refusal refusal = fault.get();
    if (refusal != null) {
      reply(() -> fail(message, refusal));
      return;
    }
    List<Outcome> outcomes = new ArrayList<>();
    records.forEach(record -> outcomes.add(Outcome.stored(record.key(), 1L << 40)));
    reply(() -> message.reply(new Outcomes(outcomes)));
  }

  private void read(Message<Query<?>> message) {
    Refusal refusal = fault.get();
    if (refusal != null) {
      reply(() -> fail(message, refusal));
    } else if (nonsense) {
      reply(() -> message.reply("nonsense"));
    } else {
      switch (message.body()) {
        case Query.Stats _ -> {
          List<Long> none = List.of(0L, 0L, 0L, 0L);
          reply(() -> message.reply(new StoreStats(none, 0, 0, 0, 0, true, warnings)));
        }
        case Query.Condition _ ->
            reply(() ->
                message.reply(
                    new StoreCondition(
                        "",
                        0,
                        0,
                        0,
                        new StoreCondition.Limits(30, 30, 0),
                        0,
                        0,
                        0,
                        0,
                        TableCheck.NONE)));
        case Query.Recovery _ ->
            reply(() -> message.reply(new RecoveryState(RecoveryState.Saved.NOTHING, null)));
        case Query.NewestMessage _ -> reply(() -> message.reply(Hlc.of(NEWEST_MS, 0)));
        case Query.Members _ -> reply(() -> fail(message, Refusal.NOT_MEMBER));
        case Query.IdentityOf _ -> reply(() -> message.reply(new OptionalReply.Profile(null)));
        case SyncQuery.ByKey _ ->
            reply(() -> message.reply(new SyncResponse.Records(List.of(), false)));
        default -> reply(() -> message.reply(new OptionalReply.Kind(null)));
      }
    }
  }

  private void reply(Runnable answer) {
    if (holding) {
      held.add(answer);
    } else {
      answer.run();
    }
  }

  private static void fail(Message<?> message, Refusal refusal) {
    message.fail(refusal.ordinal(), "asked to fail");
  }
}
