package dev.parley.node.http.request;

import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// What a signature should have covered, which an error shows to the developer of a client.
///
/// @param contentHex the beginning of the bytes whose hash is the last line of the signing string
public record SigningInput(String signingString, String contentHex) {

  private static final int MAX_CONTENT_BYTES = 1024;

  public static SigningInput of(byte[] signingString, byte[] content) {
    return new SigningInput(
        new String(signingString, StandardCharsets.UTF_8),
        HexFormat.of().formatHex(content, 0, Math.min(content.length, MAX_CONTENT_BYTES)));
  }

  public static SigningInput of(SignedRecord record) {
    return of(SigningString.ofRecord(record), record.content());
  }
}
