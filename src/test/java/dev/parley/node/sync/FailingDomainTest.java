package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.Warning;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A domain that cannot be compared stops no other, and the operator is told.
@Tag("slow")
class FailingDomainTest {

  private static final int MESSAGES = 20;

  @TempDir Path directory;

  private SyncAttack attack;
  private boolean broken = true;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, MESSAGES);
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"malformed", "unavailable"})
  void messages_arrive_although_ops_get_an_error(String code) {
    breakOps(() -> Future.succeededFuture(new SyncResponse.Error(code, "no ops here")));
    attack.until("the messages arrive", SyncAttack.MINUTE, MESSAGES);
  }

  @Test
  void messages_arrive_although_the_answer_about_ops_is_malformed() {
    breakOps(() -> Future.succeededFuture(new SyncResponse.Push(0, 0, 0)));
    attack.until("the messages arrive", 5 * SyncAttack.SECOND, MESSAGES);
  }

  @Test
  void messages_arrive_although_ops_are_never_answered() {
    breakOps(() -> Promise.<SyncResponse>promise().future());
    attack.until("the messages arrive", 2 * SyncAttack.MINUTE, MESSAGES);
  }

  @Test
  void a_lasting_failure_is_a_warning_until_it_ends() {
    breakOps(() -> Future.succeededFuture(new SyncResponse.Error("malformed", "no ops here")));
    attack.network.run(SyncAttack.MINUTE);
    assertThat(warnings()).extracting(Warning::code).containsExactly(Warning.Code.SYNC_FAILING);
    assertThat(warnings().getFirst().detail()).contains(Domain.MEMBERS.kind(), "no ops here");
    broken = false;
    attack.network.run(SyncAttack.MINUTE);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void one_broken_peer_causes_no_warning_while_another_works() {
    breakOps(() -> Future.succeededFuture(new SyncResponse.Error("malformed", "no ops here")));
    attack.meetHonest();
    attack.network.run(2 * SyncAttack.MINUTE);
    assertThat(warnings()).isEmpty();
  }

  private void breakOps(Supplier<Future<SyncResponse>> answer) {
    attack.impostor((request, truth) ->
        broken && request instanceof SyncRequest.Digests asked && asked.domain() == Domain.MEMBERS
            ? answer.get()
            : Future.succeededFuture(truth));
  }

  private List<Warning> warnings() {
    return attack.victim.peers().sync().warnings();
  }
}
