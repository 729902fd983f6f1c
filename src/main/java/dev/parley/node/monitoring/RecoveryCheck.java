package dev.parley.node.monitoring;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The result of one disaster recovery check.
///
/// @param text the finding, in a sentence or two
/// @param step the remedy; null if none is needed
/// @param timeMs the time that the text refers to, in Unix milliseconds; 0 if there is none
public record RecoveryCheck(
    Topic topic, Risk risk, String text, @Nullable String step, long timeMs) {

  public enum Topic {
    ADMINS("run/administration#make-somebody-an-admin"),
    NODES("run/second-server"),
    POOL("run/second-server#keep-notifications-working"),
    BACKUP("run/backup#backup-and-restore"),
    COPY("run/backup#off-site-backups"),
    ROOT_KEY("run/disaster-recovery#prepare-for-recovery"),
    RESTORE("run/backup#restore-a-backup"),
    VERSION("run/upgrade");

    private final String help;

    Topic(String help) {
      this.help = help;
    }

    /// Returns the path of the documentation page for this check.
    public String help() {
      return "/docs/" + help;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The severity of a recovery check's result. Metrics export its ordinal.
  public enum Risk {
    OK,
    /// Recovery readiness could be improved.
    NOTE,
    /// A single failure could destroy the network.
    WARNING;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static RecoveryCheck ok(Topic topic, String text, long timeMs) {
    return new RecoveryCheck(topic, Risk.OK, text, null, timeMs);
  }
}
