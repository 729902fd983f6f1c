package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.protocol.Domain;
import dev.parley.replica.Replica.Stored;

/** Counts what a session does in one domain. */
final class SessionStats {

  /** Receives what a session finds out about the peer. */
  interface Listener {

    Listener NONE = new Listener() {};

    /** Takes the time that the peer's clock shows now. */
    default void peerClock(long peerMs) {}

    /** Takes the result of storing some records of the peer. */
    default void stored(Stored records) {}
  }

  private final Domain domain;
  private final SyncChannel channel;
  private final Listener listener;
  private boolean equal;
  private int missing;
  private int surplus;
  private Stored fetched = Stored.NONE;
  private int pushed;
  private int streamed;
  private int mismatched;

  SessionStats(Domain domain, SyncChannel channel, Listener listener) {
    this.domain = domain;
    this.channel = channel;
    this.listener = listener;
  }

  void equal() {
    equal = true;
  }

  void differs(int missing, int surplus) {
    this.missing += missing;
    this.surplus += surplus;
  }

  /**
   * Counts records of the peer.
   *
   * @throws Malformed if one of them is forged, which ends the session
   */
  void fetched(Stored records) {
    fetched = fetched.plus(records);
    listener.stored(records);
    if (records.forged() > 0) {
      throw new Malformed("records", "are not what their authors signed");
    }
  }

  /** Counts records of a whole day; only now it is known which of them were missing. */
  void fetchedOfDay(Stored records) {
    missing += records.stored();
    fetched(records);
  }

  void streamed(int records) {
    streamed += records;
  }

  void mismatched() {
    mismatched++;
  }

  void pushed(int records) {
    pushed += records;
  }

  SyncReport report() {
    return new SyncReport(
        domain,
        equal,
        missing,
        surplus,
        fetched,
        pushed,
        streamed,
        mismatched,
        channel.bytes(),
        channel.roundTrips());
  }
}
