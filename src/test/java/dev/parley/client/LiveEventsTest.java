package dev.parley.client;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.ReadPosition;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.content.Draft;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What two users of a node hear of each other.
@ExtendWith(VertxExtension.class)
class LiveEventsTest {

  @Test
  void a_client_with_a_wrong_clock_receives_all_events_of_its_user(@TempDir Path data, Vertx vertx)
      throws Exception {
    try (ClientTestNode node = ClientTestNode.start(data)) {
      InstantSource late = InstantSource.offset(InstantSource.system(), Duration.ofMinutes(-5));
      ClientOptions options = ClientOptions.of(node.url(), SigningKey.random());
      ParleyClientImpl alice = ParleyClientImpl.create(vertx, options.withClock(late));
      ParleyClientImpl bob =
          ParleyClientImpl.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
      Recipient toAlice = new Recipient.Peer(alice.address());
      Recipient toBob = new Recipient.Peer(bob.address());
      ReceivedEvents events = new ReceivedEvents(alice.events());
      events.next(Ready.class);

      Receipt sent = await(bob.send(toAlice, Draft.text("hi"), WriteConcern.ACCEPTED));
      NewMessage message = events.next(NewMessage.class);
      assertThat(message.message().key()).isEqualTo(sent.key());
      assertThat(message.chat()).isEqualTo(toBob);

      await(alice.send(toBob, Draft.text("hello"), WriteConcern.ACCEPTED));
      assertThat(events.next(NewMessage.class).own()).isTrue();

      await(bob.typing(toAlice));
      await(bob.typing(toAlice));
      LiveEvent.Typing typing = events.next(LiveEvent.Typing.class);
      assertThat(typing.chat()).isEqualTo(toBob);
      assertThat(typing.author()).isEqualTo(bob.address());

      await(bob.markRead(toAlice, sent.hlc()));
      ReadPosition read = events.next(ReadPosition.class);
      assertThat(read.chat()).isEqualTo(toBob);
      assertThat(read.reader()).isEqualTo(bob.address());
      assertThat(read.position()).isEqualTo(sent.hlc());

      await(bob.putIdentity(Bytes.of(new byte[] {7}), 0));
      assertThat(events.next(NewIdentityImpl.class).identity().author()).isEqualTo(bob.address());

      Receipt group =
          await(bob.groups().create(ChatKind.GROUP, "Tea", Map.of(alice.address(), Role.MEMBER)));
      GroupChangeImpl added = events.next(GroupChangeImpl.class);
      assertThat(added.op().chat()).isEqualTo(group.chat());
      assertThat(added.standing()).isEqualTo(Role.MEMBER);
      await(bob.groups().remove(group.chat(), alice.address()));
      assertThat(events.next(GroupChangeImpl.class).standing()).isNull();
    }
  }
}
