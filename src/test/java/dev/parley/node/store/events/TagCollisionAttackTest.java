package dev.parley.node.store.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Mallory creates two groups whose ids have the same tag. That costs her about 2^31 hashes.
class TagCollisionAttackTest {

  private final Hash first = id(1);
  private final Hash second = id(2);
  private final long tag = Tag.group(first);
  private final Subscriber member =
      new Subscriber(RecordFactory.user(1), new HashSet<>(Set.of(first, second)));
  private final SubscriberRegistry registry =
      new SubscriberRegistry(
          (_, _, _) -> Future.succeededFuture(), new Random(1), SubscriberRegistry.MAX_MEMBERSHIPS);
  private final Listener listener = registry.touchListener("listener", 0);

  private static Hash id(int lastByte) {
    byte[] id = new byte[Hash.LENGTH];
    id[Hash.LENGTH - 1] = (byte) lastByte;
    return Hash.of(id);
  }

  @BeforeEach
  void open() {
    assertThat(Tag.group(second)).isEqualTo(tag);
    registry.open(listener, 1, member);
  }

  @Test
  void closing_the_stream_of_a_member_of_both_groups_leaves_nothing_behind() {
    registry.close(listener, 1);

    assertThat(registry.find(tag)).isEmpty();
  }

  @Test
  void a_member_who_leaves_one_group_still_gets_the_events_of_the_other() {
    registry.setMembership(member, first, false);

    assertThat(registry.find(tag)).containsExactly(member);
  }
}
