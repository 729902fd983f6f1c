package dev.parley.node.sync;

/**
 * Options of {@link Sync}.
 *
 * @param tickMillis how often a node compares itself with a peer when nothing differs
 * @param offences a peer is banned after this many batches with forged records
 * @param banMillis how long a ban lasts
 */
public record SyncOptions(long tickMillis, int offences, long banMillis) {

  public static final SyncOptions DEFAULT = new SyncOptions(5_000, 3, 3_600_000);

  public SyncOptions withTickMillis(long tickMillis) {
    return new SyncOptions(tickMillis, offences, banMillis);
  }
}
