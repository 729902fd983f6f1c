package dev.parley.client.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.archive.ArchiveException.Reason;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that somebody has changed or made up is refused before anything is taken from it. */
class DamagedArchiveAttackTest {

  @TempDir private Path directory;

  /** Null if the archive opens. */
  private Reason refusal(byte[] file, char[] passphrase) throws IOException {
    try {
      Archive.open(Files.write(directory.resolve("archive"), file), passphrase, share -> {});
      return null;
    } catch (ArchiveException e) {
      return e.reason();
    }
  }

  @Test
  void the_damaged_examples_are_refused() throws IOException {
    for (JsonObject one : Vectors.list("damaged")) {
      assertThat(refusal(Vectors.archive(one), Vectors.PASSPHRASE))
          .as(one.getString("about"))
          .isEqualTo(Reason.DAMAGED);
    }
  }

  @Test
  void a_wrong_passphrase_and_another_kind_of_file_are_told_apart() throws IOException {
    assertThat(refusal(Vectors.archive(Vectors.ALL), "other".toCharArray()))
        .isEqualTo(Reason.WRONG_PASSPHRASE);
    assertThat(refusal(new byte[0], Vectors.PASSPHRASE)).isEqualTo(Reason.NOT_AN_ARCHIVE);
  }

  @Test
  void a_wrong_value_in_any_field_of_a_message_or_an_op_is_refused() throws IOException {
    for (int record : List.of(4, 6)) {
      List<JsonObject> records = Vectors.list("records");
      JsonObject item =
          records
              .get(record)
              .getJsonObject("json")
              .getJsonArray(record == 4 ? "messages" : "ops")
              .getJsonObject(0);
      for (String field : List.of("author", "ts", "hlc", record == 4 ? "msg_type" : "title")) {
        Object right = item.getValue(field);
        for (Object wrong :
            Arrays.asList(null, -1, 1.5, 1L << 60, "x", "0x" + "7".repeat(40), new JsonArray())) {
          item.put(field, wrong);
          assertThat(refusal(Vectors.encrypt(records), Vectors.PASSPHRASE))
              .as("%s: %s", field, wrong)
              .isEqualTo(Reason.DAMAGED);
        }
        item.put(field, right);
      }
    }
  }
}
