package dev.parley.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Fuzz;
import dev.parley.TestSize;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Networks that suffer and recover, each from a seed. [SimulationCommand] runs more.
@Tag("slow")
@Order(1)
class NetworkSimulationTest {

  private static final SimulationOptions OPTIONS = SimulationOptions.fromSeed();

  /// Each [Plan.Trait] occurs among them.
  static LongStream seeds() {
    return LongStream.rangeClosed(TestSize.of(11, 1), TestSize.of(18, 20));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void a_network_converges_after_faults(long seed) {
    SimulationResult result = Simulation.run(seed, OPTIONS);
    assertThat(result.passed()).as(result.toString()).isTrue();
  }

  @Test
  void a_liveness_probe_that_crosses_a_prune_bans_no_honest_node() {
    a_network_converges_after_faults(487_437_637);
  }

  static LongStream privateSeeds() {
    return LongStream.rangeClosed(1, TestSize.of(2, 20));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("privateSeeds")
  void a_private_network_converges_after_links_removals_and_purges(long seed) {
    SimulationResult result = Simulation.run(seed, OPTIONS.withPrivate(true));
    assertThat(result.passed()).as(result.toString()).isTrue();
  }

  @Test
  @Tag("fuzz")
  void networks_with_fresh_seeds_converge() {
    Fuzz.forEachSeed(seed -> {
      a_network_converges_after_faults(seed);
      a_private_network_converges_after_links_removals_and_purges(seed);
    });
  }

  @Test
  void the_same_seed_gives_the_same_history() {
    String first = Simulation.run(2, OPTIONS).trace();
    assertThat(Simulation.run(2, OPTIONS).trace()).isEqualTo(first);
    assertThat(Simulation.run(3, OPTIONS).trace()).isNotEqualTo(first);
  }
}
