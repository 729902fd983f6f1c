package dev.parley.node.http.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.files.SampleFile;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An author uploads other bytes than its record names.
class WrongPieceAttackTest {

  private static HttpTestNode node;

  private final FileUser ada = new FileUser(node);
  private final FileUser ben = new FileUser(node);

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory, HttpTestNode.optionsWithMetrics());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void a_piece_that_the_list_does_not_name_at_this_index_is_refused() throws IOException {
    SampleFile file = ada.file(SampleFile.THREE_PIECES);
    ada.upload(file, ben, 0);
    Path stored = node.files().file(file.ref());
    long before = Files.size(stored);
    byte[] changed = file.piece(1).toArray();
    changed[7]++;

    for (Bytes wrong : List.of(Bytes.of(changed), file.piece(0), file.piece(2), Bytes.EMPTY)) {
      assertThat(ada.putPiece(file, 1, wrong).code()).isEqualTo("wrong_piece");
    }
    assertThat(ada.putPiece(file, 0, file.piece(1)).code()).isEqualTo("wrong_piece");

    assertThat(stored).hasSize(before);
    assertThat(ada.missing(file)).isEqualTo("[[1,3]]");
    assertThat(ben.piece(file, 0).body()).isEqualTo(file.piece(0).view());
    assertThat(ada.user.send(ben.address(), "texts go on").status()).isEqualTo(202);
  }

  @Test
  void other_bytes_under_the_signature_of_a_right_piece_are_refused() {
    SampleFile file = ada.file(10);
    ada.upload(file, ben);
    String path = FileUser.path(file) + "/pieces/0";

    Reply reply = ada.user.put(path, new byte[10], file.piece(0).view());

    assertThat(reply.code()).isEqualTo("bad_signature");
    assertThat(ada.missing(file)).isEqualTo("[[0,1]]");
  }

  @Test
  void a_list_of_another_file_is_refused() {
    SampleFile file = ada.file(10);
    ada.announce(file, file.size(), ben);

    assertThat(ada.putList(file, ada.file(11).list()).code()).isEqualTo("wrong_piece");
    assertThat(node.files().file(file.ref())).doesNotExist();
  }

  @Test
  void a_list_that_is_longer_than_the_size_says_is_refused() {
    SampleFile file = ada.file(SampleFile.THREE_PIECES);
    ada.announce(file, 1, ben);

    Reply reply = ada.putList(file, file.list());

    assertThat(reply.code()).isEqualTo("wrong_piece");
    assertThat(reply.json().getString("detail")).contains("size");
    assertThat(node.files().file(file.ref())).doesNotExist();
    assertThat(ada.user.send(ben.address(), "texts go on").status()).isEqualTo(202);
  }

  @Test
  void a_piece_that_is_longer_than_the_size_says_is_refused() throws IOException {
    SampleFile file = ada.file(Pieces.PIECE_BYTES);
    ada.announce(file, 1, ben);
    assertThat(ada.putList(file, file.list()).status()).isEqualTo(204);

    assertThat(ada.putPiece(file, 0, file.piece(0)).code()).isEqualTo("wrong_piece");

    assertThat(Files.size(node.files().file(file.ref()))).isLessThan(100);
  }
}
