package dev.parley.cli.chat.screen;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Author;
import dev.parley.client.Change;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.Names;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.network.Club;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Submission;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Grant;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Role;
import dev.parley.protocol.SigningString;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole program in a private network. */
@Tag("slow")
class PrivateChatWindowTest {

  @TempDir private Path directory;

  @Test
  void a_stranger_joins_finds_colleagues_and_is_told_of_a_removal() throws Exception {
    try (Club club = new Club(directory)) {
      ChatClient ada = club.person("Ada", Role.ADMIN);
      club.person("Benedikt", Role.MEMBER);
      club.person("Carla", Role.MEMBER);
      Hash group = await(ada.groups().create(ChatKind.GROUP, "Rowing")).chat();
      String link = await(ada.links().forGroup(group, LinkOptions.GROUP)).link().url();
      ChatClient mara = club.stranger();
      TestWindow window = new TestWindow(mara, directory);
      try {
        window.sees("You are not in this private network.");
        window.type("/join " + link + "\r");
        window.sees("You joined with Ada's link.");
        findsColleagues(window);
        window.type("/link\r");
        window.sees("only an admin of the network can invite");
        await(ada.network().add(mara.address(), Role.ADMIN));
        window.type("/link\r");
        window.sees("/#join=");

        await(ada.network().remove(mara.address()));
        window.sees("You are not in this private network.");
      } finally {
        window.close();
      }
    }
  }

  @Test
  void a_group_for_everyone_is_joined_at_the_start_and_as_soon_as_an_admin_names_it()
      throws Exception {
    try (Club club = new Club(directory)) {
      ChatClient ada = club.person("Ada", Role.ADMIN);
      TestWindow window = new TestWindow(club.person("Mara", Role.MEMBER), directory);
      try {
        window.sees("General");
        await(ada.network().createListed(ChatKind.CHANNEL, "Regatta", false, true));
        window.sees("Regatta");
        window.type("/to # Regatta\r");
        window.sees("2 members, 1 admin");
        window.sees("You joined.");
      } finally {
        window.close();
      }
    }
  }

  @Test
  void somebody_whom_the_node_has_removed_from_a_listed_group_joins_it_again() throws Exception {
    try (Club club = new Club(directory)) {
      ChatClient mara = club.person("Mara", Role.MEMBER);
      Hash general = await(mara.network().joinDue()).get(0).chat();
      SigningKey node =
          SigningKey.of(HostKeyFile.load(club.network.data("first").resolve("node.key")).secret());
      List<Hash> past = await(mara.groups().ops(general)).stream().map(MemberOp::key).toList();
      TestWindow window = new TestWindow(mara, directory);
      try {
        window.sees("General");
        window.type("/groups\r");
        window.sees("1 member");
        long nowMs = club.clock.millis();
        Change removal = Change.remove(mara.address(), Role.MEMBER);
        MemberOp op =
            new Author(node, SigningString.PLAIN, club.network.first().peerId())
                .record(nowMs, signed -> removal.toOp(general, ChatKind.GROUP, past, signed));

        club.network.ask(
            club.network.first().addresses().writer(),
            new Submission(
                List.of(op.stamped(Hlc.of(nowMs, 0))), Submission.Source.REPLICA, false));

        await()
            .ignoreExceptions()
            .untilAsserted(
                () ->
                    assertThat(
                            await(mara.encrypted().readGroup(general))
                                .membership(mara.address())
                                .grants())
                        .map(Grant::isOpen)
                        .containsExactlyInAnyOrder(false, true));
      } finally {
        window.close();
      }
    }
  }

  @Test
  void a_dialog_goes_on_with_a_new_key_when_the_user_accepts_it() throws Exception {
    try (Club club = new Club(directory)) {
      ChatClient ben = club.person("Ben", Role.MEMBER);
      ChatClient dora = club.person("Dora", Role.MEMBER);
      Recipient toBen = new Recipient.Peer(ben.address());
      await(dora.send(toBen, "with the old key"));
      SigningKey key = SigningKey.random();
      ChatStorage storage = Club.storage();
      club.succeed(dora, key);
      await(club.chat(key, storage).send(toBen, "with the new key"));
      TestWindow window = new TestWindow(ben, directory);
      try {
        window.sees("Dora");
        window.type("/to " + dora.address() + "\r");
        window.sees("has a new key. No admin has confirmed this.");

        window.type("/newkey " + dora.address() + "\r");

        window.sees("It goes on with the new key.");
        await()
            .untilAsserted(
                () -> assertThat(window.sees("with the old key")).contains("with the new key"));
      } finally {
        window.close();
      }
    }
  }

  @Test
  void typing_reaches_the_status_line_of_somebody_at_another_node() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      ChatClient ada = person(network, network.first());
      ChatClient ben = person(network, network.addNode("second"));
      TestWindow atAda = new TestWindow(ada, directory);
      TestWindow atBen = new TestWindow(ben, directory);
      try {
        writes(atAda, ada, ben, "tea?");
        writes(atBen, ben, ada, "hello");
        atAda.sees("hello");
        atBen.sees("tea?");

        await()
            .untilAsserted(
                () -> {
                  atAda.type("m");
                  assertThat(atBen.sees("tea?"))
                      .contains(Names.shortened(ada.address().toString()) + " is typing…");
                });
      } finally {
        atAda.close();
        atBen.close();
      }
    } finally {
      await(vertx.close());
    }
  }

  /** It waits until the node knows that the person is in the network. */
  private static ChatClient person(TestNetwork network, Parley node) {
    ChatStorage storage = ChatStorage.inMemory();
    OwnKeys.create(storage.keys(), new SecureRandom());
    ChatClient chat = ChatClient.of(network.client(node, network.addPerson(Role.MEMBER)), storage);
    await().ignoreExceptions().untilAsserted(() -> await(chat.encrypted().keys().check()));
    return chat;
  }

  private static void writes(TestWindow window, ChatClient from, ChatClient to, String text)
      throws IOException {
    await()
        .ignoreExceptions()
        .untilAsserted(() -> await(from.send(new Recipient.Peer(to.address()), text)));
    window.sees("Connected");
    window.type("/to " + to.address() + "\r");
    window.sees(text);
  }

  private static void findsColleagues(TestWindow window) throws IOException {
    window.type("/to carla\r");
    window.sees("Carla");
    window.type("\u000bbene");
    window.sees("  Benedikt");
    window.type("\r/people ada\r");
    window.sees("  Ada");
  }
}
