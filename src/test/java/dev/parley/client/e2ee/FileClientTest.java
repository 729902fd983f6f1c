package dev.parley.client.e2ee;

import static dev.parley.client.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.TestNode;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileClientTest {

  @TempDir static Path data;

  private static final TestClock CLOCK = new TestClock();

  private static TestNode node;

  private final byte[] content = new byte[130_000];
  private TestDevice alice;
  private TestDevice bob;

  @BeforeAll
  static void start() {
    node = TestNode.at(data, CLOCK);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void people() {
    new Random(1).nextBytes(content);
    alice = TestDevice.create(node.url(), CLOCK);
    bob = TestDevice.create(node.url(), CLOCK);
    List.of(alice, bob).forEach(TestDevice::check);
  }

  private static void send(TestDevice from, Recipient to, FileUpload file, String text) {
    await(from.client().send(to, file, text, WriteConcern.COMMITTED, Fallback.NONE));
  }

  /** The file of the last message of a chat. */
  static byte[] fetch(TestDevice reader, Recipient chat) {
    List<ReadMessage> read = reader.read(chat);
    return fetch(reader, chat, read.get(read.size() - 1).message());
  }

  private static byte[] fetch(TestDevice reader, Recipient chat, Message message) {
    Attachment file = fileOf(message).orElseThrow();
    long sentMs = message.signed().originTs();
    return await(reader.client().file(chat, message.author(), sentMs, file));
  }

  private static List<Message> parts(TestDevice reader, Recipient chat) {
    return await(reader.client().plain().parts(chat, MessageFilter.latest(500))).messages();
  }

  /** Sends one part of a file, and nothing else. */
  static void sendPart(TestDevice from, Recipient to, FileUpload file) {
    MessageContext context = new MessageContext(to.chat(from.address()), from.address(), true);
    Draft part = Draft.control(Message.PART, file.next(context));
    file.sent(await(from.client().plain().send(to, part, WriteConcern.COMMITTED)).ts());
  }

  @Test
  void a_file_arrives_and_its_parts_are_in_no_list() {
    send(alice, bob.recipient(), FileUpload.of("../tide.txt", content), "the tide table");

    assertThat(bob.texts(alice.recipient())).containsExactly("the tide table");
    Attachment file = fileOf(bob.read(alice.recipient()).get(0).message()).orElseThrow();
    assertThat(file.label()).isEqualTo("[tide.txt, 130 KB]");
    assertThat(fetch(bob, alice.recipient())).isEqualTo(content);
    assertThat(fetch(alice, bob.recipient())).isEqualTo(content);
    assertThat(parts(bob, alice.recipient())).hasSize(3);
    assertThat(await(bob.client().conversations(InboxFilter.ALL, 10, null)).conversations())
        .singleElement()
        .returns(1, line -> line.unread())
        .returns("the tide table", line -> line.last().text());
  }

  @Test
  void group_members_get_a_file_and_so_do_those_who_get_the_keys_later() {
    Hash group =
        await(
                alice
                    .client()
                    .plain()
                    .groups()
                    .create(ChatKind.GROUP, "Tea", Map.<Address, Role>of()))
            .chat();
    Recipient chat = new Recipient.Group(group);
    send(alice, chat, FileUpload.of("a", content), "");
    await(alice.client().plain().groups().add(group, bob.address(), Role.MEMBER));
    assertThat(fileOf(bob.read(chat).get(0).message())).isEmpty();

    await(alice.client().send(await(alice.client().offerKeys(chat, bob.address()))));
    ReadMessage read =
        bob.read(chat).stream()
            .filter(message -> fileOf(message.message()).isPresent())
            .findFirst()
            .orElseThrow();
    assertThat(fetch(bob, chat, read.message())).isEqualTo(content);
  }

  @Test
  void an_interrupted_upload_resumes_and_restarts_after_an_hour() {
    FileUpload soon = FileUpload.of("soon", content);
    sendPart(alice, bob.recipient(), soon);
    send(alice, bob.recipient(), soon, "");
    assertThat(parts(bob, alice.recipient())).hasSize(3);
    assertThat(fetch(bob, alice.recipient())).isEqualTo(content);

    FileUpload late = FileUpload.of("late", content);
    sendPart(alice, bob.recipient(), late);
    late.begin(CLOCK.millis() + 4_000_000, 3_600_000);
    assertThat(late.isSent()).isFalse();
    send(alice, bob.recipient(), late, "");
    assertThat(parts(bob, alice.recipient())).hasSize(3 + 4);
    assertThat(fetch(bob, alice.recipient())).isEqualTo(content);
  }

  @Test
  void no_part_is_uploaded_if_the_recipient_cannot_read_the_message() {
    TestDevice keyless = TestDevice.create(node.url(), CLOCK);
    FileUpload file = FileUpload.of("a", content);
    assertThatThrownBy(() -> send(alice, keyless.recipient(), file, ""))
        .hasCauseInstanceOf(NoEncryptionException.class);
    assertThat(parts(alice, keyless.recipient())).isEmpty();
  }

  @Test
  void an_incomplete_file_reports_how_many_parts_are_missing() {
    FileUpload file = FileUpload.of("a", content);
    sendPart(alice, bob.recipient(), file);
    Draft early = new Draft("", 0, file.file().toControl());
    await(alice.client().send(bob.recipient(), early, WriteConcern.COMMITTED, Fallback.NONE));
    assertThatThrownBy(() -> fetch(bob, alice.recipient()))
        .hasCauseInstanceOf(IncompleteFileException.class)
        .hasMessageContaining("1 of 3");
  }

  @Test
  void too_large_and_empty_files_are_refused() {
    assertThatThrownBy(() -> FileUpload.of("a", new byte[0])).isInstanceOf(Malformed.class);
    assertThatThrownBy(() -> FileUpload.of("a", new byte[Attachment.MAX_BYTES + 1]))
        .isInstanceOf(Malformed.class);
  }

  @Test
  void saving_never_replaces_an_existing_file(@TempDir Path directory) throws Exception {
    Attachment file = FileUpload.of(".bashrc", content).file();
    assertThat(file.save(directory, content)).isEqualTo(directory.resolve("bashrc"));
    assertThat(file.save(directory, content)).isEqualTo(directory.resolve("bashrc (2)"));
    Attachment text = FileUpload.of("a.tar.gz", content).file();
    text.save(directory, content);
    assertThat(text.save(directory, content)).isEqualTo(directory.resolve("a.tar (2).gz"));
  }

  private static Optional<Attachment> fileOf(Message message) {
    return Content.of(Draft.of(message), true) instanceof Content.Text text
        ? Optional.ofNullable(text.file())
        : Optional.empty();
  }
}
