package dev.parley.node.export;

import dev.parley.base.Digests;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ExportJson;
import dev.parley.protocol.records.SignedRecord;
import java.security.MessageDigest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes an export file: a header, a line for each record, and an end line with their digest.
public final class ExportWriter {

  static final String HEADER = "parley-export";
  static final String END = "end";
  static final int FORMAT = 1;
  static final byte NEWLINE = '\n';

  /// The content of the end line.
  ///
  /// @param sha256 of all bytes before that line
  public record End(long records, Bytes sha256) {}

  private final Consumer<byte[]> lines;
  private final MessageDigest digest = Digests.newSha256();
  private long records;

  /// Writes the export's header.
  ///
  /// @param lines receives each line, and must append the line feed
  /// @param version the program's version
  public ExportWriter(Consumer<byte[]> lines, @Nullable Hash network, String version, long nowMs) {
    this.lines = lines;
    JsonWriter json = new JsonWriter(256).object().field(ExportJson.TYPE, HEADER);
    json.field("format", FORMAT).field("version", version).field("created", nowMs);
    line((network == null ? json : json.field("network", network)).end().toBytes());
  }

  public void write(SignedRecord record) {
    line(ExportJson.write(record));
    records++;
  }

  /// Writes the end line. Without it the file counts as truncated.
  public End end() {
    End end = new End(records, Bytes.of(digest.digest()));
    JsonWriter json = new JsonWriter(128).object().field(ExportJson.TYPE, END);
    lines.accept(json.field("records", records).field("sha256", end.sha256()).end().toBytes());
    return end;
  }

  private void line(byte[] line) {
    digest.update(line);
    digest.update(NEWLINE);
    lines.accept(line);
  }
}
