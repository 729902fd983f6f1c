package dev.parley.node.export;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an import has done with the lines of a file.
 *
 * @param stored records that were new
 * @param known records that the node had, or of which it has a newer version
 * @param expired messages and files that are older than the node keeps them
 * @param purged records that a purge of the network covers
 * @param refused lines that are no valid record
 * @param refusals the first of these
 * @param defect why the file is not as it was written
 */
public record ImportSummary(
    long stored,
    long known,
    long expired,
    long purged,
    long refused,
    List<RefusedLine> refusals,
    @Nullable String defect) {

  /** A line, counted from 1, and what is wrong with it. */
  public record RefusedLine(long number, String reason) {}
}
