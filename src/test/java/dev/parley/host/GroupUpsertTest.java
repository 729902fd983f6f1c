package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.protocol.Role.ADMIN;
import static dev.parley.protocol.Role.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ApiException;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.sync.ReplicaApi;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A key yields one group, whatever happens to the instances and their data.
@Tag("slow")
class GroupUpsertTest {

  private static final String KEY = "ticket-1";
  private static final Map<String, Role> BOTH = Map.of("anna", MEMBER, "ben", MEMBER);

  @TempDir private Path directory;

  private static Hash upsert(TestHost test, Map<String, Role> members) {
    return await(test.host.group(KEY, "Printer", members)).chat();
  }

  private static List<MemberOp> opsAt(TestHost test) {
    return await(test.application().groups().ops(test.host.group(KEY).chat()));
  }

  private static void assertMembers(TestHost test, String... ids) {
    assertThat(test.membersOf(test.host.group(KEY).chat()))
        .containsOnlyKeys(Stream.of(ids).map(test.host::address).toList());
    assertThat(opsAt(test)).filteredOn(op -> op.type() == OpType.CREATE).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_ops_from_before_and_after_a_restore_merge(boolean isCallFirst) throws IOException {
    Path data = directory.resolve("data");
    Path backup = directory.resolve("backup");
    try (TestHost before = new TestHost(data)) {
      before.put("anna", "ben", "cleo");
    }
    TestHost.copy(data, backup);
    ChatStorageImpl annasStorage;
    try (TestHost lost = new TestHost(data)) {
      upsert(lost, Map.of("anna", MEMBER, "ben", MEMBER, "cleo", MEMBER));
      annasStorage = lost.storage("anna");
      ChatClientImpl anna = ChatClientImpl.of(lost.client("anna"), annasStorage);
      await(anna.send(lost.host.group(KEY), "before the restore"));
      await(anna.fetchAll());
    }

    try (TestHost restored = new TestHost(backup)) {
      Recipient group = restored.host.group(KEY);
      ChatClientImpl anna = ChatClientImpl.of(restored.client("anna"), annasStorage);
      if (isCallFirst) {
        upsert(restored, BOTH);
      }
      await(anna.fetchAll());
      assertMembers(restored, "anna", "ben", "cleo");
      upsert(restored, Map.of("anna", MEMBER));
      await(anna.send(group, "after the restore"));

      assertMembers(restored, "anna");
      assertThat(await(anna.group(group.chat(anna.address()))).members())
          .containsOnlyKeys(anna.address(), restored.host.chat().address());
      assertThat(failure(restored.client("ben").messages(group, MessageFilter.latest(1))))
          .isInstanceOf(ApiException.class);
      assertThat(restored.texts("anna", group))
          .containsExactlyInAnyOrder("before the restore", "after the restore");
    }
  }

  @Test
  void concurrent_calls_at_two_instances_yield_one_group() {
    try (TestHost first = new TestHost(instance("first"));
        TestHost second =
            new TestHost(instance("second").put("join", await(first.host.inviteNode()).url()))) {
      first.put("anna", "ben", "cleo");
      second.put("anna", "ben", "cleo");

      await(
          Future.all(
              first.host.group(KEY, "Printer", Map.of("anna", ADMIN, "ben", MEMBER)),
              second.host.group(KEY, "Scanner", Map.of("anna", ADMIN, "cleo", MEMBER))));
      await()
          .untilAsserted(() ->
              assertThat(opsAt(second).stream().map(MemberOp::key))
                  .hasSameElementsAs(opsAt(first).stream().map(MemberOp::key).toList()));
      Hash group = upsert(second, Map.of("anna", MEMBER));

      await()
          .untilAsserted(() ->
              assertThat(first.membersOf(group))
                  .isEqualTo(Map.of(first.host.address("anna"), MEMBER)));
      assertMembers(second, "anna");
      assertThat(await(second.device("anna").group(group)).title()).isEqualTo("Printer");
    }
  }

  private JsonObject instance(String name) {
    return TestHost.settings(directory.resolve(name))
        .put("p2p.listen", JsonArray.of("/ip4/127.0.0.1/tcp/0"));
  }

  @Test
  void a_call_completes_one_that_a_crash_has_interrupted_after_any_op() throws IOException {
    Path data = directory.resolve("data");
    try (TestHost before = new TestHost(data)) {
      before.put("anna", "ben");
    }
    List<MemberOp> ops;
    try (TestHost complete = new TestHost(TestHost.copy(data, directory.resolve("complete")))) {
      upsert(complete, BOTH);
      ops = opsAt(complete);
    }

    for (int stored = 1; stored < ops.size(); stored++) {
      try (TestHost crashed = new TestHost(TestHost.copy(data, directory.resolve("" + stored)))) {
        ops.subList(0, stored).forEach(new ReplicaApi(crashed.application())::reupload);

        upsert(crashed, BOTH);

        assertMembers(crashed, "anna", "ben");
        assertThat(opsAt(crashed)).hasSameSizeAs(ops);
      }
    }
  }
}
