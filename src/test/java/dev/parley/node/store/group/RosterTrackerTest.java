package dev.parley.node.store.group;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.MemberOp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RosterTrackerTest {

  @Test
  @ExpectedErrors("a roster listener failed")
  void a_failing_listener_affects_neither_the_others_nor_the_write(@TempDir Path directory) {
    MemberOp create = RecordFactory.create(user(1), 1, ChatKind.NETWORK, "Club", NOW);
    try (TestStore store =
        new TestStore(StoreOptions.at(directory).withNetwork(create.chat()), NOW)) {
      List<RosterSummary> published = new ArrayList<>();
      store.roster.onChange(_ -> {
        throw new IllegalStateException("a bug");
      });
      store.roster.onChange(published::add);

      assertThat(store.local(create).status()).isEqualTo(Outcome.Status.STORED);
      assertThat(published).containsExactly(store.roster.current());
    }
  }
}
