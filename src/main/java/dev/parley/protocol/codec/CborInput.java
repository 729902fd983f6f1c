package dev.parley.protocol.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import com.fasterxml.jackson.dataformat.cbor.CBORReadContext;
import dev.parley.base.MalformedException;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Jackson's CBOR parser, for what is neither signed nor fingerprinted: the frames of sync and the
/// envelopes of gossip. Maps and arrays end by themselves after their last entry.
///
/// Jackson reads all of CBOR, and has no limit for byte strings or for chains of tags. So the head
/// of each item is [checked][CborReader#skipHead] before Jackson gets to it.
public final class CborInput implements AutoCloseable {

  private static final int KEY_BYTES = 64;

  /// Disables Jackson's shared symbol table, since keys are untrusted. The nesting limit allows one
  /// extra level for an envelope.
  private static final CBORFactory FACTORY =
      CBORFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(CborReader.MAX_DEPTH + 1)
                  .maxNameLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private interface Read<T> {
    T from(CBORParser parser) throws IOException;
  }

  private final CborReader heads;
  private final CBORParser parser;

  public CborInput(byte[] in) {
    heads = new CborReader(in);
    try {
      parser = FACTORY.createParser(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Reads a map header, and returns its number of entries.
  public int map() {
    expect(JsonToken.START_OBJECT, 0);
    return parser.getParsingContext().getExpectedLength();
  }

  /// Reads an array header, and returns its number of items.
  public int array() {
    expect(JsonToken.START_ARRAY, 0);
    return parser.getParsingContext().getExpectedLength();
  }

  /// The key of a map's next entry.
  public String key() {
    // Require a text key, since Jackson would coerce a number or a byte string.
    require(heads.isText());
    expect(JsonToken.FIELD_NAME, KEY_BYTES);
    return read(CBORParser::currentName);
  }

  public long uint() {
    expect(JsonToken.VALUE_NUMBER_INT, 0);
    return read(CBORParser::getLongValue);
  }

  /// An unsigned integer of at most `max`.
  public int uint(int max) {
    long value = uint();
    if (value > max) {
      throw new MalformedException("cbor", "has a number above " + max);
    }
    return (int) value;
  }

  public byte[] bytes(int maxLength) {
    expect(JsonToken.VALUE_EMBEDDED_OBJECT, maxLength);
    return read(CBORParser::getBinaryValue);
  }

  public String text(int maxLength) {
    expect(JsonToken.VALUE_STRING, maxLength);
    return read(CBORParser::getText);
  }

  public boolean bool() {
    require(next(0).isBoolean());
    return read(CBORParser::getBooleanValue);
  }

  /// Skips the value of an unknown key.
  public void skip() {
    for (long items = 1; items > 0; items--) {
      if (next(Integer.MAX_VALUE).isStructStart()) {
        CBORReadContext opened = parser.getParsingContext();
        items += (opened.inObject() ? 2L : 1L) * opened.getExpectedLength();
      }
    }
  }

  /// Hands the unread bytes to the reader of records. This input cannot be used afterwards.
  public CborReader rest() {
    return heads;
  }

  /// Throws if there are trailing bytes.
  public void end() {
    heads.end();
  }

  /// Releases Jackson's recycled buffers.
  @Override
  public void close() {
    try {
      parser.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void expect(JsonToken token, int maxLength) {
    require(next(maxLength) == token);
  }

  private JsonToken next(int maxLength) {
    while (isComplete(parser.getParsingContext())) {
      read(CBORParser::nextToken);
    }
    heads.skipHead(maxLength);
    return read(CBORParser::nextToken);
  }

  private boolean isComplete(CBORReadContext context) {
    return !context.inRoot()
        && context.getEntryCount() == context.getExpectedLength()
        && !parser.hasToken(JsonToken.FIELD_NAME);
  }

  private <T> T read(Read<T> call) {
    try {
      return call.from(parser);
    } catch (StreamConstraintsException _) {
      throw new MalformedException("cbor", "is nested too deep");
    } catch (IOException _) {
      throw new MalformedException("cbor", "has an item that the protocol does not use");
    }
  }

  private static void require(boolean isExpectedType) {
    if (!isExpectedType) {
      throw new MalformedException("cbor", "has an item of another type than expected");
    }
  }
}
