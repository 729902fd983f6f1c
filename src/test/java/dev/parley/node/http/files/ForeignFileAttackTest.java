package dev.parley.node.http.files;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.files.SampleFile;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mallory knows the name and the bytes of a file that Ada has sent to Ben.
class ForeignFileAttackTest {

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

  private final FileUser mallory = new FileUser(node);
  private final SampleFile file = ada.file(1_000);

  @Test
  void she_gets_the_same_answer_as_for_a_file_that_does_not_exist() {
    ada.upload(file, ben, 0);
    Reply none = mallory.state(ada.file(7));
    assertThat(none.code()).isEqualTo("no_file");

    for (String part : List.of("", "/list", "/pieces/0", "/pieces/1")) {
      assertThat(mallory.user.get(FileUser.path(file) + part).body()).isEqualTo(none.body());
    }
    assertThat(mallory.user.claiming(ben.address()).get(FileUser.path(file) + "/pieces/0").code())
        .isEqualTo("bad_signature");
  }

  @Test
  void nobody_but_the_author_uploads_even_the_right_bytes() {
    ada.upload(file, ben);

    for (FileUser other : List.of(mallory, ben)) {
      assertThat(other.putList(file, file.list()).code()).isEqualTo("no_file");
      assertThat(other.putPiece(file, 0, file.piece(0)).code()).isEqualTo("no_file");
    }
    assertThat(ada.missing(file)).isEqualTo("[[0,1]]");
  }

  @Test
  void bytes_without_a_record_are_refused() {
    assertThat(ada.putList(file, file.list()).code()).isEqualTo("no_file");
    assertThat(node.files().file(file.ref())).doesNotExist();
  }

  @Test
  void her_own_record_with_that_file_id_neither_reads_nor_frees_the_file() {
    ada.upload(file, ben, 0);
    SampleFile hers = new SampleFile(mallory.address(), file.size(), file.pieces(), file.list());

    mallory.upload(hers, ben);
    assertThat(mallory.missing(hers)).isEqualTo("[[0,1]]");
    mallory.announce(hers, 0, ben);

    await().until(() -> !Files.exists(node.files().file(hers.ref())));
    assertThat(ben.piece(file, 0).body()).isEqualTo(file.piece(0).view());
  }
}
