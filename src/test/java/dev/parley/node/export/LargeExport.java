package dev.parley.node.export;

import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Writes an export file for measurements: 200 dialogs of 1 000 short messages.
public final class LargeExport {

  private LargeExport() {}

  /// The only argument names the file.
  public static void main(String[] args) throws IOException {
    List<SignedRecord> records =
        Stream.generate(SampleRecords::new)
            .limit(200)
            .flatMap(author -> author.messages(1_000).stream())
            .toList();
    Files.write(Path.of(args[0]), SampleRecords.file(null, records));
  }
}
