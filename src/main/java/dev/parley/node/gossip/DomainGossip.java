package dev.parley.node.gossip;

import dev.parley.protocol.records.Domain;
import org.jspecify.annotations.Nullable;

/// How the records of a domain travel in gossip.
///
/// @param topic where they are published
/// @param variant the name of a message with one record
/// @param batchVariant the name of a message with several; null if they are sent one by one
record DomainGossip(String topic, String variant, @Nullable String batchVariant) {

  /// Returns the gossip settings of a domain. A new domain needs its own topic: older nodes do not
  /// forward its records, so in a shared mesh they would look unresponsive.
  static DomainGossip of(Domain domain) {
    String commands = RecordGossip.COMMANDS;
    return switch (domain) {
      case MESSAGES -> new DomainGossip(commands, "PutMessage", "PutMessageBatch");
      case MEMBERS -> new DomainGossip(commands, "MembershipOp", "MembershipOpBatch");
      case IDENTITY -> new DomainGossip(commands, "PutIdentity", null);
      case READS -> new DomainGossip(commands, "ReadProgress", null);
      case FILES -> new DomainGossip(RecordGossip.FILES, "PutFile", "PutFileBatch");
    };
  }

  boolean hasBatches() {
    return batchVariant != null;
  }
}
