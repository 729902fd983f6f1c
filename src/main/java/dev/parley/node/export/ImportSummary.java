package dev.parley.node.export;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of importing an export file.
///
/// @param stored records that were new
/// @param known records that were already stored or superseded
/// @param expired messages and files older than the retention
/// @param purged records that a purge of the network covers
/// @param refused lines that are not valid records
/// @param refusals the first of those lines
/// @param defect why the file is truncated or corrupt
public record ImportSummary(
    long stored,
    long known,
    long expired,
    long purged,
    long refused,
    List<RefusedLine> refusals,
    @Nullable String defect) {

  /// A line, counted from 1, and what is wrong with it.
  public record RefusedLine(long number, String reason) {}
}
