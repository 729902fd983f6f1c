package dev.parley.node;

import static dev.parley.Wait.await;
import static dev.parley.node.SampleDirectory.ADA;
import static dev.parley.node.SampleDirectory.BEN;
import static dev.parley.node.SampleDirectory.CEM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.compat.demos.mail.SampleMail;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.replication.files.NodeFiles;
import dev.parley.node.store.db.DirectoryDump;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node starts on a data directory of each format that it supports, and has all its data.
@ExtendWith(VertxExtension.class)
@Tag("slow")
class OldDirectoriesTest {

  private static final int FIRST_FORMAT = 13;

  @TempDir Path data;

  private Vertx vertx;
  private InstantSource clock;
  private Parley node;

  static IntStream formats() {
    return IntStream.rangeClosed(FIRST_FORMAT, Column.LAYOUT.format());
  }

  @ParameterizedTest
  @MethodSource("formats")
  void a_node_serves_what_this_format_has_stored(int format, Vertx vertx) throws Exception {
    Path file = SampleDirectory.SAMPLES.resolve(format + ".txt");
    assertThat(file).as("run SampleDirectory once for a new format").exists();
    List<String> sample = Files.readAllLines(file);
    DirectoryDump.restore(sample, data);
    long ageMs = System.currentTimeMillis() - Long.parseLong(value(sample, "time"));
    this.vertx = vertx;
    clock = InstantSource.offset(InstantSource.system(), Duration.ofHours(1).minusMillis(ageMs));

    node = await(Parley.create(vertx, TestNetwork.options(data).withClock(clock)));
    try {
      assertThat(node.peerId()).hasToString(value(sample, "node"));
      assertNetwork();
      assertChats();
      assertFiles();
      assertDirectives();
    } finally {
      await(node.close());
    }

    assertThat(disagreements()).isEmpty();
    assertThat(SampleMail.read(vertx, data)).containsExactly(SampleMail.LETTER);
  }

  private void assertNetwork() {
    NetworkClient admin = NetworkClient.of(client(ADA));
    Network network = await(admin.get());
    assertThat(network.name()).isEqualTo("Riverside");
    assertThat(network.settings()).isEqualTo(SampleDirectory.SETTINGS);
    assertThat(network.isAdmin()).isTrue();
    assertThat(await(admin.colleagues())).hasSize(4);
    assertThat(await(client(ADA).identity(BEN.address())).orElseThrow().blob())
        .isEqualTo(SampleDirectory.BENS_IDENTITY);
    assertThatThrownBy(() -> await(client(CEM).conversations(10, null)))
        .cause()
        .isInstanceOfSatisfying(
            ApiException.class, refusal -> assertThat(refusal.code()).isEqualTo("not_invited"));
  }

  private void assertChats() {
    ParleyClientImpl ben = client(BEN);
    List<Conversation> inbox = await(ben.conversations(10, null)).conversations();
    assertThat(inbox)
        .extracting(Conversation::kind, Conversation::title, Conversation::unread)
        .containsExactly(tuple(ChatKind.GROUP, "Crew", 0), tuple(ChatKind.DM, "", 1));
    assertThat(texts(ben, new Recipient.Peer(ADA.address()))).containsExactly("unread", "read");
    Recipient crew = new Recipient.Group(inbox.getFirst().chat());
    await(client(ADA).send(crew, Draft.text("new"), WriteConcern.COMMITTED));
    assertThat(texts(ben, crew)).containsExactly("new", "Grüße 👋");
  }

  private void assertFiles() {
    NodeFiles files = new NodeFiles(vertx, node);
    files.awaitFile(SampleDirectory.FILE);
    assertThat(files.live(SampleDirectory.WITHDRAWN)).isNull();
  }

  private void assertDirectives() {
    ParleyClientImpl dan = client(SampleDirectory.DAN);
    Recipient self = new Recipient.Peer(SampleDirectory.DAN.address());
    assertThat(texts(dan, self)).containsExactly("until", "erases");
    MessageFilter toDan = MessageFilter.latest(10).addressedTo(SampleDirectory.DAN.address());
    assertThat(await(dan.messages(self, toDan)).messages())
        .map(SignedMessage::text)
        .containsExactly("to");
  }

  private List<String> disagreements() {
    List<String> found = new ArrayList<>();
    Verifier.verify(
        NodeOptions.storeIn(data),
        new Signatures(Secp256k1.load())::verify,
        (place, problem) -> found.add(place + " " + problem));
    return found;
  }

  private ParleyClientImpl client(SigningKey key) {
    return ParleyClientImpl.create(
        vertx, ClientOptions.of(TestNetwork.url(node), key).withClock(clock));
  }

  private static List<String> texts(ParleyClientImpl client, Recipient with) {
    return await(client.messages(with, MessageFilter.latest(10))).messages().stream()
        .map(SignedMessage::text)
        .toList();
  }

  private static String value(List<String> sample, String name) {
    return sample.stream()
        .filter(line -> line.startsWith(name + " "))
        .findFirst()
        .orElseThrow()
        .substring(name.length() + 1);
  }
}
