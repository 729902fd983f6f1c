package dev.parley.client.files;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.client.files.FileUser.content;
import static dev.parley.client.files.FileUser.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileException.Reason;
import dev.parley.client.files.FileProgress.Stage;
import dev.parley.client.files.UploadJournal.Entry;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FileClientTest {

  private static final int SLICE = Slices.BYTES;

  /// More pieces than are in flight.
  private static final byte[] LONG = content(6 * SLICE + 5);

  @TempDir static Path data;
  @TempDir Path directory;

  private static ClientTestNode node;
  private static LyingNode proxy;

  private FileUser ada;
  private FileUser ben;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(data);
    proxy = new LyingNode(node);
  }

  @AfterAll
  static void stop() {
    proxy.close();
    node.close();
  }

  @BeforeEach
  void people() {
    ada = FileUser.create(proxy.url());
    ben = FileUser.create(proxy.url());
  }

  @AfterEach
  void reset() {
    proxy.tellTheTruth();
    proxy.requests().clear();
  }

  /// The indexes of the pieces that were sent or fetched since the last call.
  private static List<Integer> pieces() {
    List<Integer> indexes =
        proxy.requests().stream()
            .filter(path -> path.contains("/pieces/"))
            .map(path -> Integer.valueOf(path.substring(path.lastIndexOf('/') + 1)))
            .toList();
    proxy.requests().clear();
    return indexes;
  }

  /// Runs an action when the record is written, before the first piece is sent.
  private static FileUpload whenBegun(FileUpload upload, Consumer<Hash> action) {
    AtomicBoolean isDone = new AtomicBoolean();
    return upload.onProgress(now -> {
      if (now.stage() == Stage.SENDING && !isDone.getAndSet(true)) {
        action.accept(upload.sealed.id());
      }
    });
  }

  /// Sends a file to Ben, but only its first five pieces.
  private Hash interrupt(FileUpload upload) {
    whenBegun(upload.retryFor(Duration.ZERO), id -> proxy.fail(ada.path(id) + "/pieces/5"));
    assertThat(failure(ada.send(ben.dialog(), upload))).isInstanceOf(ApiException.class);
    proxy.tellTheTruth();
    pieces();
    return upload.sealed.id();
  }

  private FileDownload sendLong() {
    await(ada.send(ben.dialog(), FileUpload.of("long.bin", LONG)));
    pieces();
    return ben.latest(ada.dialog());
  }

  @Test
  void an_album_from_a_path_a_stream_and_memory_reaches_a_group() throws IOException {
    Map<Address, Role> members = Map.of(ben.key().address(), Role.MEMBER);
    Recipient crew =
        new Recipient.Group(await(ada.chat().groups().create(ChatKind.GROUP, "A", members)).chat());
    List<byte[]> contents = List.of(content(SLICE), content(SLICE + 1), content(1));
    await(
        ada.send(
            crew,
            FileUpload.of(Files.write(directory.resolve("a.bin"), contents.get(0))),
            FileUpload.of("b.bin", new ByteArrayInputStream(contents.get(1))),
            FileUpload.of("", contents.get(2)).describedAs(0, 0, 900, Bytes.of(new byte[] {7}))));

    ChatMessage album = ben.read(crew).getFirst();

    assertThat(album.files())
        .map(Attachment::title)
        .containsExactly("a.bin", "b.bin", "voice message");
    assertThat(album.downloads())
        .map(file -> await(ben.files().read(file)))
        .containsExactlyElementsOf(contents);
  }

  @Test
  void a_large_picture_from_a_path_loses_its_metadata() throws IOException {
    byte[] head =
        HexFormat.of().parseHex("89504e470d0a1a0a0000000d4948445200000003000000020806000000");
    Buffer png = Buffer.buffer(head).appendInt(0);
    png.appendInt(9).appendString("tEXtmy street").appendInt(0);
    png.appendInt(SLICE).appendString("IDAT").appendBytes(content(SLICE)).appendInt(0);
    Path file = Files.write(directory.resolve("a.png"), png.getBytes());
    await(ada.send(ben.dialog(), FileUpload.of(file)));

    FileDownload picture = ben.latest(ada.dialog());

    assertThat(picture.file().width()).isEqualTo(3);
    assertThat(new String(await(ben.files().read(picture)), StandardCharsets.ISO_8859_1))
        .contains("IDAT")
        .doesNotContain("my street");
  }

  @Test
  void a_range_fetches_only_its_pieces() {
    FileDownload file = sendLong();

    byte[] range = await(ben.files().read(file, 3 * SLICE - 2, 4 * SLICE));

    assertThat(range).isEqualTo(Arrays.copyOfRange(LONG, 3 * SLICE - 2, 4 * SLICE));
    assertThat(pieces()).containsExactly(2, 3);
    assertThat(await(ben.files().read(file, 9, 9))).isEmpty();
    assertThat(pieces()).isEmpty();
  }

  @Test
  void a_paused_stream_fetches_only_a_few_pieces_ahead() {
    FileDownload whole = sendLong();
    ReadStream<Buffer> stream = ben.files().stream(whole, 0, whole.file().size());
    Buffer received = Buffer.buffer();
    AtomicBoolean hasEnded = new AtomicBoolean();

    stream.pause().endHandler(_ -> hasEnded.set(true)).handler(received::appendBuffer);
    assertThat(pieces()).hasSize(Pipeline.MAX_IN_FLIGHT);
    stream.fetch(1);
    assertThat(received.length()).isEqualTo(SLICE);
    assertThat(hasEnded).isFalse();
    stream.resume();

    assertThat(received.getBytes()).isEqualTo(LONG);
    assertThat(hasEnded).isTrue();
  }

  @Test
  void the_largest_file_does_not_overflow_the_stack_of_a_blocking_client() {
    AtomicInteger sum = new AtomicInteger();
    await(
        new Pipeline<>(IntStream.range(0, 100_000), _ -> Future.succeededFuture(1))
            .forEach(one -> Future.succeededFuture(sum.addAndGet(one))));
    assertThat(sum).hasValue(100_000);
  }

  @Test
  void a_later_process_resumes_an_upload() throws IOException {
    Path file = Files.write(directory.resolve("a.bin"), LONG);
    Hash id = interrupt(FileUpload.of(file));
    List<FileProgress> progress = new ArrayList<>();

    await(ada.at(proxy.url()).send(ben.dialog(), FileUpload.of(file).onProgress(progress::add)));

    assertThat(pieces()).containsExactly(5, 6);
    assertThat(progress.stream().filter(now -> now.stage() == Stage.SENDING))
        .map(FileProgress::done)
        .containsExactly(5L * SLICE, 6L * SLICE, (long) LONG.length);
    assertThat(ben.latest(ada.dialog()).file().id()).isEqualTo(id);
    assertThat(await(ben.files().read(ben.latest(ada.dialog())))).isEqualTo(LONG);
    assertThat(journal()).isEmpty();
  }

  private List<Entry> journal() {
    return new UploadJournal(ada.storage().document("uploads")).entries(_ -> true);
  }

  @Test
  void a_file_that_changed_between_two_processes_gets_a_new_key() throws IOException {
    Path file = Files.write(directory.resolve("a.bin"), LONG);
    Hash old = interrupt(FileUpload.of(file));
    Bytes oldKey = journal().getFirst().key();
    byte[] changed = LONG.clone();
    changed[0]++;

    await(ada.at(proxy.url()).send(ben.dialog(), FileUpload.of(Files.write(file, changed))));

    FileDownload sent = ben.latest(ada.dialog());
    assertThat(sent.file().key()).isNotEqualTo(oldKey);
    assertThat(await(ben.files().read(sent))).isEqualTo(changed);
    assertThat(ada.isLive(old)).isFalse();
  }

  @Test
  void a_source_that_changes_is_refused_before_the_other_bytes_leave() {
    byte[] content = LONG.clone();
    AtomicReference<Hash> id = new AtomicReference<>();
    FileUpload upload =
        whenBegun(
            FileUpload.of("a.bin", content),
            begun -> {
              id.set(begun);
              content[2 * SLICE]++;
            });

    assertThat(reason(ada.send(ben.dialog(), upload))).isEqualTo(Reason.CHANGED);

    assertThat(pieces()).containsExactly(0, 1);
    assertThat(ada.isLive(id.get())).isFalse();
    assertThat(ben.read(ada.dialog())).isEmpty();
  }

  @Test
  void a_cancel_withdraws_all_files_of_the_message() {
    FileUpload first = FileUpload.of("a.bin", content(5));
    FileUpload second = FileUpload.of("b.bin", LONG);
    List<Hash> ids = new ArrayList<>();
    whenBegun(first, ids::add);
    whenBegun(
        second,
        id -> {
          ids.add(id);
          ada.files().cancel(second);
        });

    assertThat(reason(ada.send(ben.dialog(), first, second))).isEqualTo(Reason.CANCELLED);

    assertThat(ids).hasSize(2).noneMatch(ada::isLive);
    assertThat(ben.read(ada.dialog())).isEmpty();
    assertThat(journal()).isEmpty();
  }

  @Test
  void a_cancel_after_the_message_changes_nothing() {
    FileUpload upload = FileUpload.of("a.bin", content(5));
    await(ada.send(ben.dialog(), upload));

    await(ada.files().cancel(upload));

    assertThat(await(ben.files().read(ben.latest(ada.dialog())))).isEqualTo(content(5));
    assertThat(failure(ada.send(ben.dialog(), upload))).hasMessageContaining("another message");
  }

  @Test
  void an_upload_that_was_abandoned_a_day_ago_is_withdrawn_by_the_next() {
    FileUpload upload = FileUpload.of("a.bin", LONG);
    Hash id = interrupt(upload);
    assertThat(ada.isLive(id)).isTrue();
    UploadJournal journal = new UploadJournal(ada.storage().document("uploads"));
    journal.remove(List.of(id));
    journal.add(upload.sealed, null, System.currentTimeMillis() - Duration.ofHours(25).toMillis());

    await(ada.send(ben.dialog(), FileUpload.of("b.bin", content(5))));

    assertThat(ada.isLive(id)).isFalse();
  }

  @Test
  void deleting_a_message_withdraws_its_file_but_not_a_forwarded_copy() {
    byte[] content = content(SLICE + 9);
    FileUpload video = FileUpload.of("a.mp4", content).describedAs(4, 3, 2_000, Bytes.EMPTY);
    Hash message = await(ada.send(ben.dialog(), video)).receipt().key();
    FileDownload original = ben.latest(ada.dialog());
    await(ada.chat().forward(ben.dialog(), message, ben.dialog()));

    await(ada.chat().delete(ben.dialog(), List.of(message)));

    FileDownload copy = ben.latest(ada.dialog());
    assertThat(reason(ben.files().read(original))).isEqualTo(Reason.GONE);
    assertThat(copy.file().key()).isNotEqualTo(original.file().key());
    assertThat(copy.file().milliseconds()).isEqualTo(2_000);
    assertThat(await(ben.files().read(copy))).isEqualTo(content);
  }

  @Test
  void a_thumbnail_is_fetched_like_a_file_and_withdrawn_with_its_picture() {
    await(ada.send(ben.dialog(), FileUpload.of("small", content(100))));
    Attachment small = ben.latest(ada.dialog()).file();
    await(ada.send(ben.dialog(), FileUpload.of("large", content(SLICE + 9))));
    Attachment large = ben.latest(ada.dialog()).file();
    Attachment photo =
        new AttachmentImpl(
            large.key(), large.id(), large.size(), 4, 3, 0, Bytes.EMPTY, "a.jpg", small);
    Content text = Content.Text.of("").withFiles(List.of(photo));
    Hash message =
        await(ada.chat().encrypted().send(ben.dialog(), text.toDraft(), WriteConcern.COMMITTED))
            .receipt()
            .key();

    FileDownload received = ben.latest(ada.dialog());
    FileDownload thumbnail =
        FileDownload.of(ada.dialog(), ada.key().address(), received.file().thumbnail());
    assertThat(await(ben.files().read(received))).isEqualTo(content(SLICE + 9));
    assertThat(await(ben.files().read(thumbnail))).isEqualTo(content(100));

    await(ada.chat().delete(ben.dialog(), List.of(message)));

    assertThat(List.of(large.id(), small.id())).noneMatch(ada::isLive);
  }

  @Test
  void a_message_that_cannot_be_sent_is_refused_before_any_upload() {
    FileUpload small = FileUpload.of("n".repeat(200), content(2_000));
    Outgoing album = Outgoing.of("a".repeat(Content.MAX_TEXT_BYTES));
    for (int i = 0; i < Attachment.MAX_FILES; i++) {
      album = album.withFile(small);
    }
    Recipient withoutKey = new Recipient.Peer(SigningKey.random().address());

    assertThat(failure(ada.chat().send(ben.dialog(), album))).hasMessageContaining("shorten it by");
    assertThat(failure(ada.chat().send(ben.dialog(), album.withFile(small))))
        .hasMessageContaining("at most 32 files");
    assertThat(failure(ada.send(withoutKey, small))).isInstanceOf(NoEncryptionException.class);
    proxy.change("/node", json -> json.put("largest_file", 1_999));
    assertThat(failure(ada.send(ben.dialog(), small))).hasMessageContaining("(1999 bytes)");
    assertThatThrownBy(() -> FileUpload.of("a", new byte[0]))
        .isInstanceOf(MalformedException.class);

    assertThat(proxy.requests()).noneMatch(path -> path.contains("/files"));
  }

  @Test
  void saving_resumes_after_the_last_right_slice() throws IOException {
    FileDownload file = sendLong().retryFor(Duration.ZERO);
    proxy.fail(ada.path(file.file().id()) + "/pieces/4");
    assertThat(failure(ben.files().save(file, directory))).isInstanceOf(ApiException.class);
    Path partial = list().getFirst();
    byte[] torn = Files.readAllBytes(partial);
    torn[3 * SLICE]++;
    Files.write(partial, torn);
    proxy.tellTheTruth();
    pieces();

    Path saved = await(ben.files().save(ben.latest(ada.dialog()), directory));

    assertThat(pieces()).containsExactly(3, 4, 5, 6);
    assertThat(Files.readAllBytes(saved)).isEqualTo(LONG);
    assertThat(list()).containsExactly(directory.resolve("long.bin"));
  }

  @Test
  void saving_replaces_no_file_and_finds_its_own_copy() throws IOException {
    await(ada.send(ben.dialog(), FileUpload.of("a.txt", content(5))));
    Path other = Files.writeString(directory.resolve("a.txt"), "other");

    Path saved = await(ben.files().save(ben.latest(ada.dialog()), directory));
    pieces();

    assertThat(saved).hasFileName("a (2).txt").hasBinaryContent(content(5));
    assertThat(other).hasContent("other");
    assertThat(await(ben.files().save(ben.latest(ada.dialog()), directory))).isEqualTo(saved);
    assertThat(pieces()).isEmpty();
  }

  @Test
  void a_cancelled_download_leaves_nothing_behind() throws IOException {
    FileDownload file = sendLong();
    file.onProgress(_ -> file.cancel());

    assertThat(reason(ben.files().save(file, directory))).isEqualTo(Reason.CANCELLED);

    assertThat(list()).isEmpty();
  }

  @Test
  void the_parts_of_an_earlier_version_are_not_shown_but_other_messages_of_their_type_are() {
    ParleyClientImpl plain = ada.chat().encrypted().plain();
    Bytes part = Bytes.of(HexFormat.of().parseHex("e2e101040000"));
    await(plain.send(ben.dialog(), Draft.control(4, part), WriteConcern.COMMITTED));
    await(plain.send(ben.dialog(), Draft.of("poll", 4, Bytes.EMPTY), WriteConcern.COMMITTED));

    assertThat(ben.read(ada.dialog())).map(ChatMessage::text).containsExactly("poll");
  }

  private List<Path> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
