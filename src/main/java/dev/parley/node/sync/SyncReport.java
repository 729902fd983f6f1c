package dev.parley.node.sync;

import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.protocol.records.Domain;

/// The result of a session in one domain.
///
/// @param equal whether both nodes had the same records from the start
/// @param finished false if it made way for other domains and peers before all was compared
/// @param missing how many records were missing here
/// @param surplus how many records were missing at the peer
/// @param fetched what happened to the records that the peer sent
/// @param pushed how many of the sent records were new at the peer
/// @param streamed how many records arrived as parts of whole ranges
/// @param bytes sent and received
/// @param roundTrips how often the session waited for a response
record SyncReport(
    Domain domain,
    boolean equal,
    boolean finished,
    long missing,
    long surplus,
    Stored fetched,
    int pushed,
    int streamed,
    long bytes,
    int roundTrips) {}
