package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.JoinLink;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node signs ops while its clock is far ahead. All later ops descend from them.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class WrongClockAttackTest {

  private volatile Duration ahead = Duration.ZERO;

  @ParameterizedTest(name = "{0} years")
  @ValueSource(ints = {2, 4_000})
  void all_nodes_agree_on_later_removals_and_joins(
      int years, Vertx vertx, @TempDir Path directory) {
    UnaryOperator<NodeOptions> rightClock = options -> options.withClock(InstantSource.system());
    try (TestNetwork network =
        TestNetwork.found(
            vertx, directory, options -> options.withClock(() -> Instant.now().plus(ahead)))) {
      Parley second = network.addNode("second", rightClock);
      Address xaver = network.addPerson(Role.MEMBER).address();
      ahead = Duration.ofDays(365L * years);
      JoinLink link = network.link(Terms.NONE);
      // Unlike the roster, a group reaches a new node by anti-entropy sync alone.
      MemberOp create =
          new RequestSigner(network.root(), SigningString.PLAIN, network.first().peerId())
              .record(
                  Instant.now().plus(ahead).toEpochMilli(),
                  signed ->
                      MemberOp.create(
                          ChatKind.GROUP, Bytes.of(new byte[Limits.NONCE_BYTES]), "Crew", signed));
      Outcomes created =
          network.ask(
              Addresses.of(network.first().peerId()).writer(),
              new Submission(List.of(create), Submission.Source.LOCAL, false));
      assertThat(created.outcomes().getFirst().refusal()).isNull();
      ahead = Duration.ZERO;

      network.byRoot(OpType.REMOVE, xaver, Role.MEMBER, Terms.NONE);
      Address nora = network.join(network.first(), link).address();
      Parley third = network.addNode("third", rightClock);
      network.converged();

      for (Parley node : List.of(second, third)) {
        await()
            .untilAsserted(() ->
                assertThat(network.roster(node).members())
                    .extracting(member -> member.address())
                    .containsExactlyInAnyOrder(network.root().address(), nora));
      }
      // Peers would refuse these messages if an op had advanced a clock.
      network.replicate(network.first(), second, third);
    }
  }
}
