package dev.parley.compat.demos.bus;

import dev.parley.node.bus.Warning;
import java.util.List;

/// Statistics of the mail of the Demos servers.
///
/// @param letters stored messages, waiting or in a history; approximate
/// @param waiting messages in queues; approximate
/// @param logged entries of the audit log since its beginning
/// @param writable false while the disk is full or failing
/// @param warnings problems for the operator
public record MailStats(
    long letters, long waiting, long logged, boolean writable, List<Warning> warnings) {}
