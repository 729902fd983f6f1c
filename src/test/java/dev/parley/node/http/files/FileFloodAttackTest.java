package dev.parley.node.http.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.base.DiskSpace;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.files.SampleFile;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody tries to fill the disk of a node with files.
class FileFloodAttackTest {

  @TempDir private Path directory;

  @Test
  void a_low_disk_refuses_the_bytes_and_texts_go_on() throws IOException {
    // The node is low below twice its reserve.
    long reserve = DiskSpace.free(directory).orElseThrow() / 3 * 2;
    StoreOptions store =
        OptionsEditor.with(StoreOptions.at(directory), "minFreeDiskBytes", reserve);
    try (HttpTestNode node =
        HttpTestNode.withStore(store, HttpTestNode.options(), OperatorOptions.NONE)) {
      FileUser mallory = new FileUser(node);
      SampleFile file = mallory.file(1_000);
      Signed signed = mallory.user.unsigned(mallory.user.ts);
      FileRecord record = FileRecord.dialog(RecordFactory.user(1), file.id(), file.size(), signed);
      Signature signature = mallory.user.key.sign(1, SigningString.ofRecord(record));
      Signed stamped =
          new Signed(
              signed.author(),
              signed.originTs(),
              node.id,
              1,
              signature,
              Hlc.of(signed.originTs(), 0));
      // The record comes from another node, which had room.
      node.store(
          List.of(FileRecord.dialog(RecordFactory.user(1), file.id(), file.size(), stamped)),
          Source.REPLICA);

      Reply reply = mallory.putList(file, file.list());

      assertThat(reply.status()).isEqualTo(507);
      assertThat(reply.code()).isEqualTo("disk_low");
      assertThat(SampleFile.allIn(node.files())).isEmpty();
      assertThat(mallory.user.send(RecordFactory.user(1), "texts go on").status()).isEqualTo(202);
    }
  }

  @Test
  void pieces_count_for_the_ip_address_and_leave_the_user_s_tokens_to_texts() {
    HttpOptions options =
        HttpTestNode.options().withRates(new RateLimit(1, 2), new RateLimit(1, 1_000));
    try (HttpTestNode node = HttpTestNode.withStore(directory, options)) {
      FileUser mallory = new FileUser(node);
      SampleFile file = mallory.file(SampleFile.THREE_PIECES);
      mallory.upload(file, new FileUser(node), 0, 1, 2);

      assertThat(mallory.putPiece(file, 0, file.piece(0)).header("ratelimit")).startsWith("\"ip\"");
      assertThat(mallory.user.send(RecordFactory.user(1), "texts go on").status()).isEqualTo(202);
    }
  }
}
