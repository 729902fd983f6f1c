package dev.parley.cli.node;

import dev.parley.base.LateInit;
import dev.parley.cli.shell.Failure;
import dev.parley.client.ApiException;
import dev.parley.client.http.Retries;
import dev.parley.node.config.UrlFile;
import dev.parley.node.export.FeedWriter;
import java.io.PrintWriter;
import java.util.Locale;

/// Polls the node of a data directory for new records indefinitely, across restarts of the node.
final class Follower {

  private static final long POLL_MS = 200;
  private static final long RETRY_MS = 1_000;

  private final OperatorKeyFile operator;
  private final FeedWriter feed;
  private final PrintWriter out;
  private final PrintWriter err;
  @LateInit private String cursor;
  private boolean isWaiting;

  /// @param out where the feed writes; it is flushed after each cursor
  Follower(OperatorKeyFile operator, FeedWriter feed, PrintWriter out, PrintWriter err) {
    this.operator = operator;
    this.feed = feed;
    this.out = out;
    this.err = err;
  }

  void follow(String after) throws InterruptedException {
    cursor = after;
    while (true) {
      // Reads the URL file again, since a restarted node may use another port.
      if (UrlFile.read(operator.directory()).isPresent()) {
        readWhileReachable();
      }
      report(true);
      Thread.sleep(RETRY_MS);
    }
  }

  private void readWhileReachable() throws InterruptedException {
    try (RunningNode node = new RunningNode(operator)) {
      while (true) {
        RunningNode.Arrivals page = node.arrivals(cursor);
        report(false);
        write(page);
        if (!page.more()) {
          Thread.sleep(POLL_MS);
        }
      }
    } catch (Failure e) {
      if (e.getCause() instanceof ApiException refusal && refusal.code().equals("validation")) {
        throw new Failure(
            String.format(
                Locale.ROOT,
                "the cursor %s is too old, or is from another database: begin again without --after",
                cursor),
            refusal);
      }
      if (e.getCause() == null || !Retries.isTemporary(e.getCause())) {
        throw e;
      }
    }
  }

  private void write(RunningNode.Arrivals page) {
    if (!page.cursor().equals(cursor)) {
      cursor = page.cursor();
      page.records().forEach(feed::write);
      feed.cursor(cursor);
      out.flush();
    }
  }

  private void report(boolean waits) {
    if (waits != isWaiting) {
      isWaiting = waits;
      err.println(
          waits
              ? "the node of " + operator.directory() + " does not respond; waiting for it"
              : "the node responds again");
      err.flush();
    }
  }
}
