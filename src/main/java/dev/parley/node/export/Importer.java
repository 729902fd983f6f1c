package dev.parley.node.export;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.export.ExportReader.Line;
import dev.parley.node.export.ImportSummary.RefusedLine;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Verifies the lines of an export file, and stores the valid ones in batches. For one file.
public final class Importer {

  /// The maximum number of rejected lines that are reported individually.
  static final int MAX_NAMED = 100;

  private static final int BATCH_LINES = 1_024;
  private static final int BATCH_BYTES = 4 << 20;

  public interface Target {

    /// Applies records in order, as those of another node. Blocks.
    List<Outcome> store(List<SignedRecord> records);
  }

  private final Target target;
  private final Predicate<SignedRecord> signatures;
  private final InstantSource clock;
  private final List<Line> batch = new ArrayList<>();
  private final List<RefusedLine> refusals = new ArrayList<>();
  private long batchBytes;
  private long stored;
  private long known;
  private long expired;
  private long purged;
  private long refused;

  /// @param signatures verifies a record's signature; called concurrently
  public Importer(Target target, Predicate<SignedRecord> signatures, InstantSource clock) {
    this.target = target;
    this.signatures = signatures;
    this.clock = clock;
  }

  /// @param progress receives the number of records read
  public ImportSummary run(ExportReader file, LongConsumer progress) throws IOException {
    boolean inRoster = true;
    for (Line line = file.next(); line != null; line = file.next()) {
      // Flush the roster's ops first, since they decide which later records are purged or expired.
      if (inRoster && line.record() != null && !isOfRoster(line.record())) {
        inRoster = false;
        flush();
      }
      batch.add(line);
      batchBytes += line.record() == null ? 0 : line.record().contentBytes();
      if (batch.size() == BATCH_LINES || batchBytes >= BATCH_BYTES) {
        flush();
        progress.accept(line.number() - 1);
      }
    }
    flush();
    return new ImportSummary(
        stored, known, expired, purged, refused, List.copyOf(refusals), file.defect());
  }

  private static boolean isOfRoster(SignedRecord record) {
    return record instanceof MemberOp op && op.kind() == ChatKind.NETWORK;
  }

  private void flush() {
    List<Line> lines = batch.parallelStream().map(this::verify).toList();
    batch.clear();
    batchBytes = 0;
    List<SignedRecord> valid = lines.stream().map(Line::record).filter(Objects::nonNull).toList();
    Iterator<Outcome> outcomes =
        (valid.isEmpty() ? List.<Outcome>of() : target.store(valid)).iterator();
    for (Line line : lines) {
      if (line.record() == null) {
        refuse(line, requireNonNull(line.problem()));
      } else {
        count(line, outcomes.next());
      }
    }
  }

  private Line verify(Line line) {
    String problem = line.record() == null ? null : problemOf(line.record());
    return problem == null ? line : new Line(line.number(), null, problem);
  }

  /// Returns why an imported record is invalid. Expiry and future-dated ops are left to the store.
  private @Nullable String problemOf(SignedRecord record) {
    if (!signatures.test(record)) {
      return "invalid signature";
    }
    return switch (Admission.of(record, clock.millis(), 0, /* isPrivate= */ true)) {
      case ACCEPTABLE, AGED -> null;
      case RESTAMPED -> "hlc is too far from the signed time";
      case NOT_YET_READ -> "position is later than the record itself";
      case TOO_NEW -> "its time is ahead of this machine's clock";
    };
  }

  private void count(Line line, Outcome outcome) {
    if (outcome.status() == Outcome.Status.STORED) {
      stored++;
    } else if (outcome.status() == Outcome.Status.KNOWN) {
      known++;
    } else if (outcome.refusal() == Refusal.PURGED) {
      purged++;
    } else if (outcome.refusal() == Refusal.ERASED || outcome.refusal() == Refusal.EXPIRED) {
      expired++;
    } else if (outcome.refusal() == Refusal.INVALID
        && requireNonNull(line.record()).domain().expires()) {
      // The record has passed all other admission rules, so it must have expired.
      expired++;
    } else {
      refuse(line, "the store has refused it");
    }
  }

  private void refuse(Line line, String reason) {
    if (refused++ < MAX_NAMED) {
      refusals.add(new RefusedLine(line.number(), reason));
    }
  }
}
