/// Replication beyond gossip and anti-entropy sync (attachments, the roster and acknowledged
/// writes), and the record verification that those protocols share.
@NullMarked
package dev.parley.node.replication;

import org.jspecify.annotations.NullMarked;
