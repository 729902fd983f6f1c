package dev.parley.node.backup;

/** Learns how far a backup, a check or a restore has come. */
public interface BackupProgress {

  BackupProgress NONE = (doneBytes, totalBytes) -> {};

  /** The total may grow while a node keeps writing. */
  void at(long doneBytes, long totalBytes);
}
