package dev.parley.node.bus;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import dev.parley.protocol.signal.SignalCodec;
import dev.parley.protocol.sync.Range;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;

/// Jackson serializers: ids as byte strings, records in their own encoding.
final class ProtocolModule extends SimpleModule {

  private static final long serialVersionUID = 1;

  ProtocolModule() {
    bytes(Bytes.class, Bytes::view, Bytes::of);
    bytes(Address.class, Bytes::view, Address::of);
    bytes(Hash.class, Bytes::view, Hash::of);
    bytes(NodeId.class, Bytes::view, NodeId::of);
    bytes(Range.class, ProtocolModule::encodeRange, ProtocolModule::decodeRange);
    bytes(SignedRecord.class, ProtocolModule::encode, ProtocolModule::decode);
    bytes(Signal.class, SignalCodec::encode, SignalCodec::decode);
    bytes(MemberOp.class, ProtocolModule::encode, bytes -> (MemberOp) decode(bytes));
    bytes(Message.class, ProtocolModule::encode, bytes -> (Message) decode(bytes));
    bytes(Identity.class, ProtocolModule::encode, bytes -> (Identity) decode(bytes));
  }

  private static byte[] encode(SignedRecord record) {
    byte[] encoded = RecordCodec.encode(record);
    byte[] tagged = new byte[encoded.length + 1];
    tagged[0] = (byte) record.domain().ordinal();
    System.arraycopy(encoded, 0, tagged, 1, encoded.length);
    return tagged;
  }

  private static SignedRecord decode(byte[] tagged) {
    return RecordCodec.decode(Domain.of(tagged[0]), Arrays.copyOfRange(tagged, 1, tagged.length));
  }

  private static byte[] encodeRange(Range range) {
    return ByteBuffer.allocate(2 * Range.POSITION_LENGTH)
        .put(Range.bytes(range.from()))
        .put(Range.bytes(range.to()))
        .array();
  }

  private static Range decodeRange(byte[] bounds) {
    int length = Range.POSITION_LENGTH;
    return new Range(
        new BigInteger(1, bounds, 0, length), new BigInteger(1, bounds, length, length));
  }

  private <T> void bytes(Class<T> type, Function<T, byte[]> write, Function<byte[], T> read) {
    addSerializer(
        type,
        new StdSerializer<T>(type) {
          private static final long serialVersionUID = 1;

          @Override
          public void serialize(T value, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            out.writeBinary(write.apply(value));
          }
        });
    addDeserializer(
        type,
        new StdDeserializer<T>(type) {
          private static final long serialVersionUID = 1;

          @Override
          public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return read.apply(in.getBinaryValue());
          }
        });
  }
}
