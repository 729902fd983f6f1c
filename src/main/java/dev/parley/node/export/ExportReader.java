package dev.parley.node.export;

import dev.parley.base.Digests;
import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.json.ExportJson;
import dev.parley.protocol.json.StrictFields;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Reads an export file line by line, and checks at its end that it is complete.
public final class ExportReader {

  /// A line between the header and the end line.
  ///
  /// @param record well-formed, but not verified; null if there is a problem
  record Line(long number, @Nullable SignedRecord record, @Nullable String problem) {}

  private final LineReader lines;
  private final MessageDigest digest = Digests.newSha256();
  private final @Nullable Hash network;
  private @Nullable String defect;

  /// Reads the header.
  ///
  /// @throws MalformedException if this is no export file that this version can read
  public ExportReader(InputStream in) throws IOException {
    lines = new LineReader(in);
    long format;
    StrictFields header;
    try {
      byte[] line = lines.next();
      if (line == null) {
        throw new MalformedException("it is missing");
      }
      header = StrictFields.parse(line);
      if (!header.text(ExportJson.TYPE).equals(ExportWriter.HEADER)) {
        throw new MalformedException("it has another type");
      }
      format = header.number("format");
      network = header.has("network") ? header.parsed("network", Hash::parse) : null;
      hash(line);
    } catch (MalformedException _) {
      throw new MalformedException("the input does not begin with the header of `parley export`");
    }
    if (format != ExportWriter.FORMAT) {
      throw new MalformedException(
          String.format(
              Locale.ROOT,
              "the file has format %d, and this version reads format %d",
              format,
              ExportWriter.FORMAT));
    }
  }

  /// The private network that the header names.
  public @Nullable Hash network() {
    return network;
  }

  /// Returns why the export is truncated or corrupt. Valid after the last line was read.
  @Nullable String defect() {
    return defect;
  }

  /// The next line; null after the last one.
  @Nullable Line next() throws IOException {
    byte[] line = null;
    try {
      line = lines.next();
      if (line == null) {
        defect = "the file is truncated: no end line follows line " + lines.number();
        return null;
      }
      StrictFields fields = StrictFields.parse(line);
      String type = fields.text(ExportJson.TYPE);
      if (type.equals(ExportWriter.END)) {
        defect = checkEnd(fields.number("records"), fields.text("sha256"));
        return null;
      }
      return new Line(lines.number(), ExportJson.read(Domain.ofKind(type), fields), null);
    } catch (MalformedException e) {
      return new Line(lines.number(), null, e.getMessage());
    } finally {
      if (line != null) {
        hash(line);
      }
    }
  }

  private @Nullable String checkEnd(long records, String sha256) throws IOException {
    long end = lines.number();
    if (hasMore()) {
      return "the file goes on after its end line, line " + end + "; the rest was not read";
    }
    if (records != end - 2) {
      return String.format(
          Locale.ROOT,
          "the file was changed: its end line counts %d records, but it has %d",
          records,
          end - 2);
    }
    return HexFormat.of().formatHex(digest.digest()).equals(sha256)
        ? null
        : "the file was changed: it does not have the SHA-256 that its end line names";
  }

  private boolean hasMore() throws IOException {
    try {
      return lines.next() != null;
    } catch (MalformedException tooLong) {
      return true;
    }
  }

  private void hash(byte[] line) {
    digest.update(line);
    digest.update(ExportWriter.NEWLINE);
  }
}
