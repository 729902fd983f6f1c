package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientTestNode;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.groups.Change;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RecordCodec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member renames a group very often, to keep another member's device busy.
@Tag("slow")
class OpFloodAttackTest {
  private static final int RENAMES = 300;

  private final AtomicLong writtenBytes = new AtomicLong();
  private final GroupCache cache =
      new GroupCache(new CountingStore(DeviceStore.inMemory(), writtenBytes));

  @TempDir private Path data;
  private ClientTestNode node;
  private TestDevice mallory;
  private TestDevice bob;
  private Hash group;

  private record CountingStore(DeviceStore store, AtomicLong bytes) implements DeviceStore {
    @Override
    public Bytes read() {
      return store.read();
    }

    @Override
    public Bytes update(UnaryOperator<Bytes> change) {
      Bytes content = store.update(change);
      bytes.addAndGet(content.length());
      return content;
    }

    @Override
    public DeviceStore child(String name) {
      return new CountingStore(store.child(name), bytes);
    }
  }

  @BeforeEach
  void start() {
    node = ClientTestNode.start(data);
    mallory = TestDevice.create(node.url(), InstantSource.system());
    bob = TestDevice.create(node.url(), InstantSource.system());
    group = mallory.createsGroup(false, bob);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private EncryptedClient startBob() {
    return EncryptedClient.of(bob.client().plain(), bob.store(), cache);
  }

  @Test
  void ops_are_stored_without_writing_the_group_for_each() {
    EncryptedClient client = startBob();
    List<Hash> heads = await(client.readGroup(group)).heads();
    MemberOp create = client.knownGroupOps(group).getFirst();
    RequestSigner author = new RequestSigner(mallory.key(), 1, create.signed().origin());
    long opBytes = 0;

    for (int i = 1; i <= RENAMES; i++) {
      Change rename = Change.title("Title " + i);
      List<Hash> prev = heads;
      MemberOp op =
          author.record(
              client.plain().nowMs(), signed -> rename.toOp(group, ChatKind.GROUP, prev, signed));
      client.keepGroupOp(op);
      heads = List.of(op.key());
      opBytes += RecordCodec.encode(op).length;
    }

    assertThat(writtenBytes).hasValueLessThan(3 * opBytes);
    assertThat(startBob().knownGroupState(group).group().title()).isEqualTo("Title " + RENAMES);
    assertThat(client.knownGroupState(group).heads()).isEqualTo(heads);
  }

  @Test
  void events_of_downloaded_ops_cause_no_request_and_no_resolution() {
    await(mallory.groups().setTitle(group, "New"));
    EncryptedClient client = startBob();
    GroupState state = await(client.readGroup(group));
    // A request would bring this op.
    await(mallory.groups().setTitle(group, "Newer"));

    for (MemberOp op : client.knownGroupOps(group)) {
      await(client.note(new GroupChangeImpl("", op, Role.MEMBER)));
      client.keepGroupOp(op);

      assertThat(await(client.groupState(group))).isSameAs(state);
    }
  }
}
