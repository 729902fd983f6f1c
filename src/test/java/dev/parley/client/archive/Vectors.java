package dev.parley.client.archive;

import dev.parley.crypto.KeyDerivation;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** The examples that the web client's tests use too. */
final class Vectors {

  static final JsonObject ALL = read();
  static final char[] PASSPHRASE = ALL.getString("passphrase").toCharArray();

  private Vectors() {}

  private static JsonObject read() {
    try {
      return new JsonObject(Files.readString(Path.of("src/test/resources/vectors/archive.json")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<JsonObject> list(String name) {
    return ALL.getJsonArray(name).stream().map(one -> ((JsonObject) one).copy()).toList();
  }

  static byte[] archive(JsonObject json) {
    return Base64.getDecoder().decode(json.getString("archive"));
  }

  static byte[] encrypt(byte[] content) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    Container.Output out =
        new Container.Output(
            file,
            PASSPHRASE,
            new KeyDerivation.Scrypt(
                1 << ALL.getInteger("log2_n"),
                ALL.getInteger("r"),
                ALL.getInteger("p"),
                HexFormat.of().parseHex(ALL.getString("salt"))));
    out.write(content);
    out.finish();
    return file.toByteArray();
  }

  static byte[] encrypt(List<JsonObject> records) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (JsonObject record : records) {
      byte[] body =
          record.containsKey("hex")
              ? HexFormat.of().parseHex(record.getString("hex"))
              : record.getJsonObject("json").encode().getBytes(StandardCharsets.UTF_8);
      content.write(RecordKind.of(record.getInteger("kind")).head(body.length));
      content.write(body);
    }
    return encrypt(content.toByteArray());
  }

  static List<JsonObject> records(byte[] file) throws IOException {
    Container.Input in =
        new Container.Input(
            new ByteArrayInputStream(file),
            file.length,
            Container.unlock(new ByteArrayInputStream(file), PASSPHRASE));
    List<JsonObject> records = new ArrayList<>();
    while (!in.atEnd()) {
      int kind = in.read(1)[0];
      byte[] body = in.read(ByteBuffer.wrap(in.read(Integer.BYTES)).getInt());
      boolean isBinary = Set.of(RecordKind.MAP, RecordKind.PIECE).contains(RecordKind.of(kind));
      records.add(
          isBinary
              ? JsonObject.of("kind", kind, "hex", HexFormat.of().formatHex(body))
              : JsonObject.of("kind", kind, "json", new JsonObject(Buffer.buffer(body))));
    }
    return records;
  }
}
