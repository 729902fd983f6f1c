package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.events.TestFeed;
import dev.parley.node.store.events.TestStream;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No type of message has a meaning for the store.
class MessageTypesTest {

  private static final Bytes CONTROL = Bytes.of(new byte[] {1});

  @TempDir Path directory;

  private final Address ada = user(1);
  private final Address ben = user(2);
  private final MemberOp create = RecordFactory.create(ada, 1, ChatKind.GROUP, "Crew", NOW);

  @Test
  void all_256_types_are_listed_previewed_and_delivered_alike() {
    try (TestStore store = new TestStore(directory)) {
      store.local(create);
      TestFeed feed = new TestFeed(store);
      TestStream stream = feed.open(ada);
      List<Hash> sent = new ArrayList<>();
      for (int type = 0; type < 256; type++) {
        Signed signed = RecordFactory.signed(ada, ++store.nowMs);
        Message direct = Message.dialog(ben, type, "", CONTROL, signed);
        Message toAll = Message.group(create.chat(), ChatKind.GROUP, type, "", CONTROL, signed);
        store.apply(List.of(direct, toAll), Source.LOCAL);
        sent.addAll(List.of(direct.key(), toAll.key()));
        feed.advance();

        assertThat(store.inbox(ada))
            .extracting(line -> line.last().message().type())
            .containsExactly(type, type);
      }

      List<Integer> newestFirst = IntStream.range(0, 256).mapToObj(i -> 255 - i).toList();
      assertThat(store.dialog(ben, ada)).extracting(Message::type).isEqualTo(newestFirst);
      assertThat(store.group(ada, create.chat())).extracting(Message::type).isEqualTo(newestFirst);
      assertThat(stream.keys()).isEqualTo(sent);
    }
  }
}
