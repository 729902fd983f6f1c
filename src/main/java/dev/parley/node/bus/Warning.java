package dev.parley.node.bus;

import java.util.List;
import java.util.Locale;

/// A problem that an operator should fix; the node keeps running.
///
/// @param code the kind of problem, for alerts
/// @param detail what is wrong and what to do, for people
public record Warning(Code code, String detail) {

  /// The warnings local to this process: those of its extensions, its TLS certificate and its
  /// pushes.
  public record OfProcess(List<Warning> warnings) {}

  /// The codes; in health, metrics and `GET /node` they are written in lower case.
  public enum Code {
    /// The clock has jumped, and no other source has confirmed the new time yet.
    CLOCK_UNCONFIRMED,
    /// The clock differs from the clocks of most peers.
    CLOCK_DIFFERS,
    /// Acknowledged records were lost.
    RECORDS_MISSING,
    /// A part of the database cannot be read.
    TABLE_DAMAGED,
    /// The last scheduled backup could not be made.
    BACKUP_FAILED,
    /// A group has too many ops for a replay, and cannot be changed.
    GROUP_FROZEN,
    /// HTTPS has no certificate, or an expired one.
    NO_CERTIFICATE,
    /// The certificate for HTTPS expires soon.
    CERTIFICATE_EXPIRING,
    /// Certificate issuance fails because of the domain's DNS records.
    CERTIFICATE_DNS,
    /// Certificate issuance fails because the certificate authority cannot reach this node.
    CERTIFICATE_PORT,
    /// The certificate authority is unreachable, or rejects the order for another reason.
    CERTIFICATE_AUTHORITY,
    /// A file with a certificate or a key cannot be used, read or written.
    CERTIFICATE_FILES,
    /// No peer is connected, although some are expected.
    NO_PEERS,
    /// A bootstrap address belongs to a peer with another id.
    WRONG_PEER,
    /// Sync fails repeatedly, in this node or with all peers.
    SYNC_FAILING,
    /// Files are missing, and the disk is too full to fetch them.
    FILES_PAUSED,
    /// A push service refuses notifications, or cannot be reached.
    PUSH_FAILING;

    private final String text = name().toLowerCase(Locale.ROOT);

    @Override
    public String toString() {
      return text;
    }
  }
}
