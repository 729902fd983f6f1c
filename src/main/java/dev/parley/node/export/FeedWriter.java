package dev.parley.node.export;

import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ExportJson;
import dev.parley.protocol.records.SignedRecord;
import java.util.function.Consumer;

/// Writes a continuous change feed: record lines, interleaved with checkpoint cursors.
public final class FeedWriter {

  private final Consumer<byte[]> lines;

  /// @param lines receives each line, and must append the line feed
  public FeedWriter(Consumer<byte[]> lines) {
    this.lines = lines;
  }

  public void write(SignedRecord record) {
    lines.accept(ExportJson.write(record));
  }

  /// Writes a checkpoint cursor, from which a consumer that has all earlier lines can resume.
  public void cursor(String cursor) {
    JsonWriter json = new JsonWriter(64).object().field(ExportJson.TYPE, "cursor");
    lines.accept(json.field("cursor", cursor).end().toBytes());
  }
}
