package dev.parley.node.startup;

import static java.util.Objects.requireNonNull;

import dev.parley.node.roster.NodeMembership;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/// The line of the log that says, at the start, who may use a node.
record AccessNotice(Level level, String text) {

  static AccessNotice of(NodeMembership membership) {
    return switch (membership.access()) {
      case LOCAL ->
          new AccessNotice(
              Level.INFO,
              "this node is local: only people and nodes on this machine can use it. To let in"
                  + " others, see /docs/run/network#access-modes-local-private-and-open");
      case PRIVATE ->
          new AccessNotice(
              Level.INFO,
              "this node is private: only the people and nodes of the network "
                  + requireNonNull(membership.network()).toHex()
                  + " can use it");
      case OPEN ->
          new AccessNotice(
              Level.WARN,
              "this node is open: anybody who reaches it can make a key, write, and fill the disk,"
                  + " and nobody can delete what strangers write. With --private, only invited"
                  + " people get in; see /docs/run/network#risks-of-an-open-network");
    };
  }

  void writeTo(Logger log) {
    log.atLevel(level).log(text);
  }
}
