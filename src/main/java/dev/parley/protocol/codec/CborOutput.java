package dev.parley.protocol.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import dev.parley.protocol.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/// Jackson's CBOR generator, reduced to the calls that give the canonical form. Left to itself,
/// Jackson writes maps and arrays without a length, and long texts in chunks. Here each has its
/// length in front, and Jackson checks that maps and arrays get as many entries as they declare.
public final class CborOutput {

  private static final CBORFactory FACTORY = new CBORFactory();

  private interface Write {
    void to(CBORGenerator generator) throws IOException;
  }

  private final ByteArrayOutputStream bytes;
  private final CBORGenerator generator;

  public CborOutput(int expectedSize) {
    bytes = new ByteArrayOutputStream(expectedSize);
    try {
      generator = FACTORY.createGenerator(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Begins a map, which lasts until [#end] or the end of the output.
  public CborOutput map(int entries) {
    return write(out -> out.writeStartObject(null, entries));
  }

  /// Begins an array, which lasts until [#end] or the end of the output.
  public CborOutput array(int items) {
    return write(out -> out.writeStartArray(null, items));
  }

  /// A whole array, of which `item` writes each item.
  public <T> CborOutput array(Collection<T> items, Consumer<T> item) {
    array(items.size());
    items.forEach(item);
    return end();
  }

  /// Ends the innermost map or array.
  public CborOutput end() {
    return write(
        generator.getOutputContext().inArray()
            ? CBORGenerator::writeEndArray
            : CBORGenerator::writeEndObject);
  }

  /// The key of a map's next entry: a short name.
  public CborOutput key(String name) {
    return write(out -> out.writeFieldName(name));
  }

  /// Writes a pre-encoded map key.
  public CborOutput key(SerializableString name) {
    return write(out -> out.writeFieldName(name));
  }

  public CborOutput uint(long value) {
    if (value < 0) {
      throw new IllegalArgumentException("negative: " + value);
    }
    return write(out -> out.writeNumber(value));
  }

  public CborOutput bytes(Bytes value) {
    return bytes(value.view());
  }

  public CborOutput bytes(byte[] value) {
    return write(out -> out.writeBinary(value));
  }

  public CborOutput text(String value) {
    return text(value.getBytes(StandardCharsets.UTF_8));
  }

  /// Writes a text string from UTF-8 bytes, which Jackson does not chunk as it does a long String.
  public CborOutput text(byte[] utf8) {
    return write(out -> out.writeUTF8String(utf8, 0, utf8.length));
  }

  public CborOutput bool(boolean value) {
    return write(out -> out.writeBoolean(value));
  }

  public CborOutput nil() {
    return write(CBORGenerator::writeNull);
  }

  /// Ends all open maps and arrays, and the output.
  public byte[] toArray() {
    write(CBORGenerator::close);
    return bytes.toByteArray();
  }

  /// Appends pre-encoded CBOR items, and returns the finished output.
  public byte[] toArray(List<byte[]> lastItems) {
    // Disable auto-closing, whose item count would miss the pre-encoded items.
    generator.disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
    write(CBORGenerator::close);
    lastItems.forEach(bytes::writeBytes);
    return bytes.toByteArray();
  }

  /// Calls the generator. The output is in memory, so a failure means that calls came in a wrong
  /// order or number.
  private CborOutput write(Write call) {
    try {
      call.to(generator);
      return this;
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
