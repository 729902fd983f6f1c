package dev.parley.client.files;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.client.files.FileUser.content;
import static dev.parley.client.files.FileUser.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.parley.client.ClientTestNode;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.files.FileException.Reason;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes, readers and authors who lie about a file. Ben gets the right bytes, or none.
@Tag("slow")
class HostileFileAttackTest {

  private static final int REST = 3_000;
  private static final byte[] CONTENT = content(Slices.BYTES + REST);

  @TempDir static Path data;
  @TempDir Path downloads;

  private static ClientTestNode node;
  private static LyingNode liar;
  private static FileUser ada;
  private static FileUser ben;
  private static Attachment file;
  private static String path;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(data);
    liar = new LyingNode(node);
    ada = FileUser.create(node.url());
    ben = FileUser.create(liar.url());
    await(ada.send(ben.dialog(), FileUpload.of("a.bin", CONTENT)));
    file = ben.latest(ada.dialog()).file();
    path = ada.path(file.id());
  }

  @AfterAll
  static void stop() {
    liar.close();
    node.close();
  }

  @AfterEach
  void sendText() {
    liar.tellTheTruth();
    await(ada.chat().send(ben.dialog(), "still here"));
  }

  private static FileDownload download() {
    return FileDownload.of(ada.dialog(), ada.key().address(), file);
  }

  /// Ada sends another item for her pieces.
  private static FileDownload claim(Bytes key, long size, int side, String name) {
    Attachment lie = new AttachmentImpl(key, file.id(), size, side, side, 0, Bytes.EMPTY, name);
    Content text = Content.Text.of("").withFiles(List.of(lie));
    await(ada.chat().encrypted().send(ben.dialog(), text.toDraft(), WriteConcern.COMMITTED));
    return ben.latest(ada.dialog());
  }

  @Test
  void a_wrong_piece_of_a_node_is_refused_and_the_next_node_is_asked() {
    liar.changeBytes(path + "/pieces/0", piece -> new byte[piece.length]);

    assertThat(failure(ben.files().save(download(), downloads)))
        .isInstanceOf(UntrustedResponseException.class);
    assertThat(downloads).isEmptyDirectory();
    assertThat(await(ben.at(liar.url(), node.url()).files().read(download()))).isEqualTo(CONTENT);
  }

  @Test
  void a_piece_that_a_fellow_reader_made_with_the_right_key_is_refused_also_with_its_list() {
    Hash chat = ada.dialog().chat(ben.key().address());
    byte[] forged = new PieceCipher(file.key(), chat, ada.key().address()).seal(1, new byte[REST]);
    liar.changeBytes(path + "/pieces/1", _ -> forged);

    assertThat(failure(ben.files().read(download())))
        .isInstanceOf(UntrustedResponseException.class);

    liar.changeBytes(
        path + "/list",
        list -> {
          System.arraycopy(Blake3.hash(forged), 0, list, Hash.LENGTH, Hash.LENGTH);
          return list;
        });
    assertThat(failure(ben.files().read(download())))
        .isInstanceOf(UntrustedResponseException.class);
  }

  @Test
  void an_answer_that_is_longer_than_a_piece_is_not_read() {
    liar.changeBytes(path + "/list", list -> Arrays.copyOf(list, Pieces.PIECE_BYTES + 1));

    assertThat(failure(ben.files().read(download())))
        .hasMessageContaining("exceeds the size limit");
  }

  @Test
  void a_node_that_always_says_that_pieces_are_missing_does_not_keep_an_upload_going() {
    FileUpload upload = FileUpload.of("b.bin", content(5)).retryFor(Duration.ofMillis(300));
    JsonArray all = JsonArray.of(JsonArray.of(0, 1));
    upload.onProgress(_ -> {
      if (upload.sealed != null) {
        liar.change(ben.path(upload.sealed.id()), state -> state.put("missing", all));
      }
    });

    assertThat(reason(ben.send(ada.dialog(), upload))).isEqualTo(Reason.INCOMPLETE);
  }

  /// Fewer pieces, a shorter last one, the same one with bytes cut off, longer, and more pieces.
  @ParameterizedTest
  @ValueSource(ints = {-REST, -2_000, -100, 2_000, 2_000_000_000})
  void an_item_that_lies_about_the_size_gives_no_file(int difference) {
    FileDownload lie = claim(file.key(), file.size() + difference, 0, "a.bin");

    assertThat(reason(ben.files().save(lie, downloads))).isEqualTo(Reason.DAMAGED);
    assertThat(downloads).isEmptyDirectory();
  }

  @Test
  void a_claimed_size_reserves_no_memory() {
    FileDownload lie = claim(file.key(), Attachment.MAX_BYTES, 0, "a.bin");

    assertThat(reason(ben.files().read(lie))).isEqualTo(Reason.TOO_LARGE);
  }

  @Test
  void an_item_with_another_key_gives_no_file() {
    FileDownload lie = claim(Bytes.of(new byte[32]), file.size(), 0, "a.bin");

    assertThat(reason(ben.files().save(lie, downloads))).isEqualTo(Reason.DAMAGED);
    assertThat(downloads).isEmptyDirectory();
  }

  @Test
  void an_item_that_names_the_file_of_another_author_gives_no_file() {
    FileDownload borrowed = FileDownload.of(ada.dialog(), ben.key().address(), file);

    assertThat(reason(ben.files().read(borrowed))).isEqualTo(Reason.GONE);
  }

  @Test
  void a_file_that_poses_as_a_picture_with_a_path_is_only_saved_and_follows_no_link()
      throws IOException {
    Path inner = Files.createDirectory(downloads.resolve("inner"));
    Path outside = downloads.resolve("outside");
    Files.createSymbolicLink(inner.resolve("photo gnp.sh"), outside);
    FileDownload lie = claim(file.key(), file.size(), 0xffff, "../photo\u202egnp.sh");

    Path saved = await(ben.files().save(lie, inner));

    assertThat(saved).isEqualTo(inner.resolve("photo gnp (2).sh"));
    assertThat(Files.readAllBytes(saved)).isEqualTo(CONTENT);
    assertThat(Files.isExecutable(saved)).isFalse();
    assertThat(outside).doesNotExist();
  }

  @Test
  void a_name_that_is_an_option_is_saved_under_another_one() {
    FileDownload option = claim(file.key(), file.size(), 0, "-rf");

    assertThat(await(ben.files().save(option, downloads))).isEqualTo(downloads.resolve("_-rf"));
  }

  @Test
  void links_that_pose_as_the_partial_file_are_left_alone(@TempDir Path elsewhere)
      throws IOException {
    Path linked = Files.writeString(elsewhere.resolve("linked"), "precious");
    Path named = Files.writeString(elsewhere.resolve("named"), "precious");
    Files.createLink(partial(""), linked);
    Files.createSymbolicLink(partial("-2"), named);
    Files.createSymbolicLink(partial("-3"), elsewhere.resolve("absent"));
    Files.createDirectory(partial("-4"));

    assertThat(await(ben.files().save(download(), downloads))).hasBinaryContent(CONTENT);
    assertThat(linked).hasContent("precious");
    assertThat(named).hasContent("precious");
    assertThat(elsewhere.resolve("absent")).doesNotExist();
    assertThat(downloads.toFile().list()).hasSize(5);
  }

  @Test
  void a_partial_file_of_another_user_gets_no_bytes() throws IOException {
    Path planted = Files.createFile(partial(""));
    try {
      Files.setAttribute(planted, "unix:uid", (int) Files.getAttribute(planted, "unix:uid") + 1);
    } catch (FileSystemException _) {
      abort("only root can give a file away");
    }

    assertThat(await(ben.files().save(download(), downloads))).hasBinaryContent(CONTENT);
    assertThat(planted).isEmptyFile();
  }

  private Path partial(String number) {
    byte[] name = (ada.key().address() + "/" + file.id()).getBytes(StandardCharsets.US_ASCII);
    String id = Hash.of(Blake3.hash(name)).toHex().substring(0, 16);
    return downloads.resolve(".parley-" + id + number + ".part");
  }
}
