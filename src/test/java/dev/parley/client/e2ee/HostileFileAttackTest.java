package dev.parley.client.e2ee;

import static dev.parley.client.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.client.Draft;
import dev.parley.client.Recipient;
import dev.parley.client.TestNode;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parts of files that were made to deceive, or to cost whoever reads them. */
class HostileFileAttackTest {

  private static final int PARTS = 3;

  @TempDir static Path data;

  private static final TestClock CLOCK = new TestClock();

  private static TestNode node;

  private final byte[] content = new byte[130_000];
  private TestDevice mallory;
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
    mallory = TestDevice.create(node.url(), CLOCK);
    bob = TestDevice.create(node.url(), CLOCK);
    List.of(mallory, bob).forEach(TestDevice::check);
  }

  private void sendParts(TestDevice from, TestDevice to, FileUpload file) {
    for (int i = 0; i < PARTS; i++) {
      FileClientTest.sendPart(from, to.recipient(), file);
    }
  }

  private void bring(Attachment file) {
    Draft draft = new Draft("", 0, file.toControl());
    await(mallory.client().send(bob.recipient(), draft, WriteConcern.COMMITTED, Fallback.NONE));
  }

  private byte[] fetch() {
    return FileClientTest.fetch(bob, mallory.recipient());
  }

  private static Attachment with(Attachment file, Hash hash, int size) {
    return new Attachment(file.key(), hash, size, file.since(), 0, 0, "a");
  }

  @Test
  void a_file_with_another_hash_is_refused() {
    FileUpload file = FileUpload.of("a", content);
    sendParts(mallory, bob, file);
    bring(with(file.file(), FileUpload.sha256(new byte[1]), content.length));
    assertThatThrownBy(this::fetch)
        .hasCauseInstanceOf(Malformed.class)
        .hasMessageContaining("damaged");
  }

  @Test
  void contradicting_parts_give_no_file() {
    FileUpload file = FileUpload.of("a", content);
    MessageKey key = MessageKey.of(file.file().key().view());
    Recipient to = bob.recipient();
    MessageContext context =
        new MessageContext(to.chat(mallory.address()), mallory.address(), true);
    Bytes other = FilePart.seal(key, context, new byte[content.length], 0);
    Draft first = Draft.control(Message.PART, other);
    await(mallory.client().plain().send(to, first, WriteConcern.COMMITTED));
    sendParts(mallory, bob, file);
    bring(file.file());
    assertThatThrownBy(this::fetch).hasCauseInstanceOf(Malformed.class);
  }

  @Test
  void parts_of_another_author_are_not_taken() {
    FileUpload file = FileUpload.of("a", content);
    // Whoever reads the message has the key, and can seal parts in place of the author's.
    sendParts(bob, mallory, file);
    bring(file.file());
    assertThatThrownBy(this::fetch).hasCauseInstanceOf(IncompleteFileException.class);
  }

  @Test
  void a_file_that_is_announced_larger_than_it_is_stays_incomplete() {
    FileUpload file = FileUpload.of("a", content);
    sendParts(mallory, bob, file);
    bring(with(file.file(), file.file().sha256(), Attachment.MAX_BYTES));
    assertThatThrownBy(this::fetch)
        .hasCauseInstanceOf(IncompleteFileException.class)
        .hasMessageContaining("3 of 37");
  }

  @Test
  void a_file_is_found_among_many_others_that_were_never_finished() {
    FileUpload file = FileUpload.of("a", content);
    FileClientTest.sendPart(mallory, bob.recipient(), file);
    Random random = new Random(2);
    for (int i = 0; i < 600; i++) {
      byte[] junk = new byte[60];
      random.nextBytes(junk);
      Draft part = Draft.control(Message.PART, Bytes.of(junk));
      await(bob.client().plain().send(mallory.recipient(), part, WriteConcern.ACCEPTED));
    }
    FileClientTest.sendPart(mallory, bob.recipient(), file);
    FileClientTest.sendPart(mallory, bob.recipient(), file);
    bring(file.file());
    assertThat(fetch()).isEqualTo(content);
  }
}
