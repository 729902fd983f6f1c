package dev.parley.node.gossip;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Contract;
import dev.parley.base.MalformedException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.codec.CborInput;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.List;

/// Encodes the messages of the topics in CBOR: a map of one entry, whose key is the variant.
final class GossipCodec {

  /// The largest message of a topic.
  static final int MAX_BYTES = (1 << 20) - 1_024;

  /// The maximum number of keys in one query: a response has room for this many small records.
  static final int MAX_KEYS = 1_000;

  /// The maximum number of records in one batch. Each has at least about 250 bytes, so no honest
  /// batch is longer.
  static final int MAX_RECORDS = 4_096;

  private GossipCodec() {}

  static byte[] encode(SignedRecord record) {
    String variant = DomainGossip.of(record.domain()).variant();
    byte[] encoded = RecordCodec.encode(record);
    return new CborOutput(encoded.length + 32).map(1).key(variant).toArray(List.of(encoded));
  }

  /// Encodes a batch of encoded records, of a domain that has batches.
  static byte[] encodeBatch(Domain domain, List<byte[]> records) {
    String variant = DomainGossip.of(domain).batchVariant();
    int size = records.stream().mapToInt(record -> record.length).sum();
    return new CborOutput(size + 32)
        .map(1)
        .key(requireNonNull(variant))
        .array(records.size())
        .toArray(records);
  }

  static byte[] encode(GossipMessage.Query query) {
    CborOutput out = new CborOutput(64 + query.keys().size() * 34).map(1).key("Query").map(3);
    out.key("id").bytes(query.id()).key("domain").uint(query.domain().ordinal());
    return out.key("keys").array(query.keys(), out::bytes).toArray();
  }

  static byte[] encodeResponse(Bytes id, Domain domain, List<byte[]> records) {
    CborOutput out = new CborOutput(1024).map(1).key("QueryResponse").map(3);
    out.key("id").bytes(id).key("domain").uint(domain.ordinal());
    return out.key("records").array(records, out::bytes).toArray();
  }

  static GossipMessage decode(byte[] encoded) {
    try (CborInput in = new CborInput(encoded)) {
      if (in.map() != 1) {
        throw new MalformedException("gossip", "is not a map of one entry");
      }
      GossipMessage message = read(in.key(), in);
      in.end();
      return message;
    }
  }

  private static GossipMessage read(String variant, CborInput in) {
    for (Domain domain : Domain.values()) {
      DomainGossip names = DomainGossip.of(domain);
      if (variant.equals(names.variant())) {
        return one(domain, in.rest());
      } else if (variant.equals(names.batchVariant())) {
        return batch(domain, in);
      }
    }
    return switch (variant) {
      case "Query" -> query(Lookup.read(in, "keys", Hash.LENGTH));
      case "QueryResponse" -> response(Lookup.read(in, "records", Limits.RECORD_BYTES));
      default -> {
        in.rest().skip();
        yield new GossipMessage.Ignored(variant);
      }
    };
  }

  private static GossipMessage one(Domain domain, CborReader in) {
    return new GossipMessage.Records(domain, List.of(RecordCodec.read(domain, in)));
  }

  private static GossipMessage batch(Domain domain, CborInput in) {
    int count = in.array();
    require(count > 0 && count <= MAX_RECORDS);
    List<SignedRecord> records = new ArrayList<>(Math.min(count, 64));
    CborReader rest = in.rest();
    for (int i = 0; i < count; i++) {
      records.add(RecordCodec.read(domain, rest));
    }
    return new GossipMessage.Records(domain, records);
  }

  private static GossipMessage query(Lookup query) {
    require(!query.items.isEmpty());
    if (!Domain.isKnown(query.domain)) {
      return new GossipMessage.Ignored("Query");
    }
    List<Hash> keys = query.items.stream().map(Hash::of).toList();
    return new GossipMessage.Query(query.id, Domain.of(query.domain), keys);
  }

  private static GossipMessage response(Lookup response) {
    if (!Domain.isKnown(response.domain)) {
      return new GossipMessage.Ignored("QueryResponse");
    }
    Domain domain = Domain.of(response.domain);
    List<SignedRecord> records =
        response.items.stream().map(record -> RecordCodec.decode(domain, record)).toList();
    return new GossipMessage.QueryResponse(response.id, domain, records);
  }

  /// The fields of a query or of its response.
  ///
  /// @param items the keys or the records
  private record Lookup(Bytes id, int domain, List<byte[]> items) {

    static Lookup read(CborInput in, String itemsKey, int maxItemBytes) {
      byte[] id = null;
      int domain = -1;
      List<byte[]> items = null;
      for (int entries = in.map(); entries > 0; entries--) {
        String key = in.key();
        if (key.equals("id")) {
          requireFirst(id == null, key);
          id = in.bytes(GossipMessage.Query.ID_LENGTH);
        } else if (key.equals("domain")) {
          requireFirst(domain < 0, key);
          domain = in.uint(Domain.LAST_POSSIBLE_NUMBER);
        } else if (key.equals(itemsKey)) {
          requireFirst(items == null, key);
          items = items(in, maxItemBytes);
        } else {
          in.skip();
        }
      }
      require(id != null && id.length == GossipMessage.Query.ID_LENGTH);
      require(domain >= 0 && items != null);
      return new Lookup(Bytes.of(id), domain, items);
    }

    private static List<byte[]> items(CborInput in, int maxItemBytes) {
      int count = in.array();
      require(count <= MAX_KEYS);
      List<byte[]> items = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        items.add(in.bytes(maxItemBytes));
      }
      return items;
    }

    private static void requireFirst(boolean isFirst, String key) {
      if (!isFirst) {
        throw new MalformedException(key, "is there twice");
      }
    }
  }

  @Contract("false -> fail")
  private static void require(boolean condition) {
    if (!condition) {
      throw new MalformedException("gossip", "has fields that are missing or out of bounds");
    }
  }
}
