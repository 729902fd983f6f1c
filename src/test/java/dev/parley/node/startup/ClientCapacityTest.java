package dev.parley.node.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.compat.demos.DemosServerOptions;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.node.config.Extension;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.server.HttpLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientCapacityTest {

  private static final long LARGE_HEAP = 4L << 30;

  private final List<String> warnings = new ArrayList<>();

  private static NodeOptions options(int connections) {
    NodeOptions options = NodeOptions.at(Path.of("data"));
    HttpLimits limits =
        HttpLimits.defaults().withConnections(connections, 1_000).withMemoryBytes(32 << 20);
    return options.withHttp(options.http().withLimits(limits));
  }

  private NodeOptions fit(long files, long heap, NodeOptions options) {
    return new ClientCapacity(files, heap, warnings::add).fit(options);
  }

  @Test
  void with_enough_resources_the_limits_stay_and_nothing_is_logged() {
    NodeOptions options = options(20_000);

    assertThat(fit(65_536, LARGE_HEAP, options)).isSameAs(options);
    assertThat(warnings).isEmpty();
  }

  @Test
  void a_low_file_limit_reserves_files_for_database_and_peers_and_is_logged() {
    NodeOptions fitted = fit(1_024, LARGE_HEAP, options(20_000));

    assertThat(fitted.http().limits().connections()).isEqualTo(308);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("http.connections is 20000", "(ulimit -n) is 1024", "allows 308", "20972");
  }

  @Test
  void a_limit_that_nobody_has_set_is_lowered_without_a_warning() {
    NodeOptions defaults = NodeOptions.at(Path.of("data"));

    assertThat(fit(1_024, LARGE_HEAP, defaults).http().limits().connections()).isEqualTo(308);
    fit(1_024, LARGE_HEAP, defaults.withDomain("chat.example.org"));

    assertThat(warnings).isEmpty();
  }

  @Test
  void a_file_limit_that_leaves_no_room_for_clients_is_named() {
    fit(40, LARGE_HEAP, NodeOptions.at(Path.of("data")));

    assertThat(warnings).singleElement().asString().contains("is 40", "ulimit -n", "LimitNOFILE");
  }

  @Test
  void servers_of_one_process_share_what_is_left() {
    Extension demos = DemosServerOptions.NONE.withSignaling(SignalingServerOptions.DEFAULT);
    NodeOptions fitted = fit(4_096, LARGE_HEAP, options(10_000).withExtensions(List.of(demos)));

    int http = fitted.http().limits().connections();
    assertThat(http).isEqualTo(fitted.extensions().getFirst().connections());
    assertThat(2 * http).isBetween(2_000, 4_096 - 2 * 512 - 300);
  }

  @Test
  void a_heap_that_is_too_small_for_the_settings_is_named() {
    fit(65_536, 160 << 20, options(20_000));

    assertThat(warnings).singleElement().asString().contains("160 MiB", "-Xmx");
  }

  @Test
  void the_heap_of_an_extension_is_counted() {
    Extension demos = DemosServerOptions.NONE.withSignaling(SignalingServerOptions.DEFAULT);
    fit(65_536, 160 << 20, options(16).withExtensions(List.of(demos)));

    assertThat(warnings).singleElement().asString().contains("160 MiB", "-Xmx");
  }
}
