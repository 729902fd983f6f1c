package dev.parley.node.backup;

/// A progress listener for a backup, a verification or a restore.
public interface BackupProgress {

  BackupProgress NONE = (_, _) -> {};

  /// Reports progress. The total may grow while the node keeps writing.
  void at(long doneBytes, long totalBytes);
}
