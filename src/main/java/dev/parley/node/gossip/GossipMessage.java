package dev.parley.node.gossip;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import java.util.List;

/// A decoded message of a topic; its records are not verified yet.
sealed interface GossipMessage {

  /// New records of one domain.
  record Records(Domain domain, List<? extends SignedRecord> records) implements GossipMessage {

    public Records {
      records = List.copyOf(records);
    }
  }

  /// A node that is still catching up asks for records by key.
  record Query(Bytes id, Domain domain, List<Hash> keys) implements GossipMessage {

    static final int ID_LENGTH = 16;

    public Query {
      keys = List.copyOf(keys);
    }
  }

  /// The response to a [Query]: those of the requested records that the node has.
  record QueryResponse(Bytes id, Domain domain, List<SignedRecord> records)
      implements GossipMessage {

    public QueryResponse {
      records = List.copyOf(records);
    }
  }

  /// A variant, or a query about a domain, that this version does not know.
  record Ignored(String variant) implements GossipMessage {}
}
