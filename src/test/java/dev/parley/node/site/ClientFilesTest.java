package dev.parley.node.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.ByteArrayInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ClientFilesTest {

  private static final String DIRECTORY = "/web/client/";

  @Test
  void the_build_has_compressed_and_hashed_the_final_content_of_each_file() throws Exception {
    assumeFalse(ClientFiles.paths().isEmpty());
    List<String> lines = Resources.text(DIRECTORY + "files.txt").lines().toList();

    assertThat(lines).anyMatch(line -> line.startsWith("worker.js "));
    for (String line : lines) {
      String[] fields = line.split(" ");
      byte[] plain = Resources.bytes(DIRECTORY + fields[0]);
      assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(plain)))
          .startsWith(fields[1]);
      if (plain.length >= 1_024) {
        byte[] gzipped = Resources.bytes(DIRECTORY + fields[0] + ".gz");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(gzipped))).hasBinaryContent(plain);
      }
    }
  }
}
