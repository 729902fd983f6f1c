package dev.parley.node.monitoring;

import java.util.Locale;
import java.util.Map;

/// A problem that the health checks report to the operator.
///
/// @param sinceMs when it began, in Unix milliseconds
/// @param reason a description, with the observed values
/// @param values the observed values by name, for programs
public record Problem(Code code, long sinceMs, String reason, Map<String, Long> values) {

  public Problem {
    values = Map.copyOf(values);
  }

  public enum Level {
    /// The node does not work.
    ERROR,
    /// The node works, but needs attention.
    WARNING,
    /// The problem is temporary or may be intended, or nothing can be done about it.
    NOTE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The kinds of problems, the worst first. Their texts are the same for each occurrence.
  public enum Code {
    STORE_SILENT(
        Level.ERROR,
        "The store does not respond",
        "In a cluster, start the process with the role store. If it runs, or if the node is a single"
            + " process, see its log. The node resumes by itself when the store responds.",
        "run/troubleshooting#the-node-is-slow-or-unresponsive"),
    NOT_WRITABLE(
        Level.ERROR,
        "This node rejects writes",
        "If the disk is full, free some space. Otherwise the node's log says what fails. The node"
            + " resumes by itself when the cause is gone.",
        "run/disaster-recovery#the-disk-is-full"),
    NODE_REMOVED(
        Level.ERROR,
        "This node is not in its network",
        "Tell your users to use another node. If the removal was a mistake, an admin can add this"
            + " node again. The node resumes by itself when the roster lists it.",
        "run/second-server#remove-a-server"),
    NO_CERTIFICATE(
        Level.ERROR,
        "HTTPS has no valid certificate",
        "Nobody can open the node's address until it has one. The first one takes about a"
            + " minute. If it fails, the cause is listed here too.",
        "run/troubleshooting#the-node-cannot-get-a-certificate"),
    CERTIFICATE_DNS(
        Level.WARNING,
        "DNS prevents a new certificate",
        "Correct the domain's records at your DNS provider. Then wait for the next attempt,"
            + " or restart the node to try sooner.",
        "run/troubleshooting#the-node-cannot-get-a-certificate"),
    CERTIFICATE_PORT(
        Level.WARNING,
        "The certificate authority does not reach this node",
        "Let TCP port 443 through every firewall and router, also that of your hosting"
            + " provider. Then wait for the next attempt, or restart the node to try sooner.",
        "run/troubleshooting#the-node-cannot-get-a-certificate"),
    CERTIFICATE_AUTHORITY(
        Level.WARNING,
        "The certificate authority issues no certificate",
        "An outage or a rate limit ends by itself, and the node tries again. Otherwise"
            + " check domain, https.acme_url, and that this machine can reach the internet.",
        "run/troubleshooting#the-node-cannot-get-a-certificate"),
    CERTIFICATE_FILES(
        Level.WARNING,
        "A certificate file cannot be used",
        "Correct the file, its permissions or the disk. The node tries again by itself.",
        "run/troubleshooting#the-node-cannot-get-a-certificate"),
    CERTIFICATE_EXPIRING(
        Level.WARNING,
        "The certificate expires soon",
        "If it is your own, replace its files: the node loads them without a restart."
            + " Otherwise fix what prevents the renewal, which is listed here too.",
        "run/troubleshooting#the-node-cannot-get-a-certificate"),
    RECORDS_MISSING(
        Level.WARNING,
        "Records that were stored are missing",
        "Nothing, if the node has peers: they bring them back. Without peers, restore a backup, or"
            + " accept the loss with `parley repair --accept-loss`.",
        "run/troubleshooting#repair-a-corrupted-database"),
    TABLE_DAMAGED(
        Level.WARNING,
        "A part of the database is damaged",
        "Stop the node soon, run `parley repair`, and start it again. Until then, expired messages may"
            + " stay and keep their space. Check the disk.",
        "run/troubleshooting#repair-a-corrupted-database"),
    BACKUP_FAILED(
        Level.WARNING,
        "The scheduled backup has failed",
        "Remove the cause. The node tries again within 15 minutes, and keeps the earlier backups.",
        "run/backup#backup-failures"),
    GROUP_FROZEN(
        Level.WARNING,
        "A group cannot be changed any more",
        "If the group was flooded, remove whoever did it, and ask an admin of the group to undo it."
            + " Otherwise restart the node with a larger heap (-Xmx).",
        "run/troubleshooting#a-group-is-frozen"),
    DISK_LOW(
        Level.WARNING,
        "The disk is nearly full",
        "Free space or enlarge the disk. The status page shows who stores the most.",
        "run/disaster-recovery#the-disk-is-full"),
    DISK_FILLING(
        Level.WARNING,
        "The disk will be full soon",
        "Enlarge the disk, or keep messages for fewer days: a setting of a private network, or else"
            + " store.retention_days on all nodes.",
        "run/disaster-recovery#the-disk-is-full"),
    P2P_SILENT(
        Level.WARNING,
        "The peer-to-peer service does not respond",
        "It may only be busy: ask again. If it stays so, see the log. In a cluster, check that the"
            + " process with the role p2p runs.",
        "run/troubleshooting#the-node-is-slow-or-unresponsive"),
    NO_PEERS(
        Level.WARNING,
        "This node is isolated from its peers",
        "Check that the other nodes run, their addresses, and the network and firewall on both"
            + " sides. The last error of each is listed here too.",
        "run/troubleshooting#peers-do-not-connect"),
    WRONG_PEER(
        Level.WARNING,
        "A bootstrap peer has an unexpected peer id",
        "Ask its operator. If the key was lost, replace the address with the new one.",
        "run/network#restore-the-key-of-a-bootstrap-node"),
    CLOCK_DIFFERS(
        Level.WARNING,
        "This node's clock differs from others",
        "Run `sudo timedatectl set-ntp true`, or another time service such as chrony.",
        "run/troubleshooting#clock-skew"),
    CLOCK_UNCONFIRMED(
        Level.WARNING,
        "The clock has jumped",
        "Set it if it is wrong. If it is right, wait: the clocks of the peers confirm it.",
        "run/troubleshooting#clock-skew"),
    VERSIONS_DIFFER(
        Level.WARNING,
        "The nodes run different versions",
        "Upgrade the outdated node. Until then, it may reject records that use new features.",
        "run/upgrade#rolling-upgrade-of-several-servers"),
    SYNC_FAILING(
        Level.WARNING,
        "Some records cannot be synced",
        "Look at the health and the log of the node that is named: its disk may be full or damaged."
            + " Records that can be read are still synced.",
        "run/troubleshooting#replication-lag"),
    FILES_PAUSED(
        Level.WARNING,
        "Files are not fetched from other nodes",
        "Free space or enlarge the disk, until a tenth of it is free. The node then fetches the"
            + " missing files by itself.",
        "run/troubleshooting#files-are-missing"),
    PUSH_FAILING(
        Level.WARNING,
        "Notifications do not reach some devices",
        "With status 401 or 403, check this machine's clock and the setting http.push_contact. If the service cannot be"
            + " reached, allow outgoing connections to port 443. The warning ends when it accepts a notification.",
        "run/troubleshooting#notifications-do-not-arrive"),
    PEERS_DIFFER(
        Level.WARNING,
        "No peer is in sync",
        "If it stays so, the connection or the disk of this node or of its peers is too slow.",
        "run/troubleshooting#replication-lag"),
    PEERS_SILENT(
        Level.WARNING,
        "Peers do not respond",
        "Look at the peers: they may be overloaded, or run another program. Add a bootstrap peer.",
        "run/troubleshooting#replication-lag"),
    OVERLOADED(
        Level.WARNING,
        "The node is overloaded",
        "Give it more memory, cores or a faster disk, or let clients use other nodes too.",
        "run/capacity#overload"),
    LIMITS(
        Level.WARNING,
        "Clients hit rate or connection limits",
        "If they are your users, raise http.connections and http.limits. Else nothing: the limits do"
            + " their work.",
        "run/capacity#tuning-rate-and-connection-limits"),
    INTERNAL_ERRORS(
        Level.WARNING,
        "Requests failed with internal errors",
        "This is a bug. Please report it, with the status page's diagnostic report and the log.",
        "run/troubleshooting#report-a-bug"),
    PEER_UNREACHABLE(
        Level.NOTE,
        "A peer is unreachable",
        "Nothing, if it is switched off on purpose. Otherwise remove the cause: the node keeps trying.",
        "run/troubleshooting#peers-do-not-connect"),
    CATCHING_UP(
        Level.NOTE,
        "The node is still fetching messages",
        "Wait. Some messages may be missing until it is done.",
        "run/troubleshooting#replication-lag"),
    FORGED_RECORDS(
        Level.NOTE,
        "A peer sends forged records",
        "Nothing: they are refused, and a peer that continues is banned.",
        "run/network#block-a-node-or-a-user"),
    OPEN_TO_STRANGERS(
        Level.NOTE,
        "Any node may join",
        "Make the network private, or list the peer ids of your nodes in p2p.allow_peers, unless a"
            + " firewall keeps others out.",
        "run/network#risks-of-an-open-network");

    private final Level level;
    private final String title;
    private final String remedy;
    private final String help;

    Code(Level level, String title, String remedy, String help) {
      this.level = level;
      this.title = title;
      this.remedy = remedy;
      this.help = help;
    }

    public Level level() {
      return level;
    }

    public String title() {
      return title;
    }

    public String remedy() {
      return remedy;
    }

    /// Returns the path of the documentation page for this problem.
    public String help() {
      return "/docs/" + help;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
