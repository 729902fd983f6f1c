package dev.parley.node.replication.confirm;

import dev.parley.base.MalformedException;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The wire format: a request is a sequence of records, and its response has one byte for each.
final class ConfirmProtocol {

  static final String ID = "/parley/confirm/1.0.0";

  static final int MAX_RECORDS = 256;

  /// The maximum request size, which fits the largest record.
  static final int MAX_REQUEST_BYTES = 256 << 10;

  /// The requests of one stream that may wait for their responses.
  static final int MAX_IN_FLIGHT = 16;

  /// The response for a record that is not stored.
  static final byte REFUSED = 0;

  static final byte CONFIRMED = 1;

  /// The response for a record that has no effect yet, because ops of its group are missing.
  static final byte LACKS_OPS = 2;

  /// The size of a record's header: its domain and length.
  private static final int HEAD_BYTES = 5;

  private ConfirmProtocol() {}

  /// Encodes one record of a replication request.
  static byte[] encode(SignedRecord record) {
    byte[] encoded = RecordCodec.encode(record);
    return ByteBuffer.allocate(HEAD_BYTES + encoded.length)
        .put((byte) record.domain().ordinal())
        .putInt(encoded.length)
        .put(encoded)
        .array();
  }

  /// Decodes a replication request. A record of an unknown domain becomes null.
  static List<@Nullable SignedRecord> decode(byte[] request) {
    ByteBuffer in = ByteBuffer.wrap(request);
    List<SignedRecord> records = new ArrayList<>();
    while (in.hasRemaining()) {
      if (records.size() == MAX_RECORDS || in.remaining() < HEAD_BYTES) {
        throw new MalformedException("a request has too many records, or is truncated");
      }
      int domain = Byte.toUnsignedInt(in.get());
      int length = in.getInt();
      if (length < 0 || length > in.remaining()) {
        throw new MalformedException("a record is longer than its request");
      }
      byte[] encoded = new byte[length];
      in.get(encoded);
      records.add(Domain.isKnown(domain) ? RecordCodec.decode(Domain.of(domain), encoded) : null);
    }
    return records;
  }
}
