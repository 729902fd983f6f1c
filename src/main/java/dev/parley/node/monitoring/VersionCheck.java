package dev.parley.node.monitoring;

import dev.parley.node.monitoring.Problem.Code;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Detects version skew, from the versions that peers announce in libp2p's Identify.
final class VersionCheck {

  private static final String AGENT_PREFIX = "parley/";

  /// The form of a release's version. It is strict, because a peer's text reaches the operator.
  private static final Pattern AGENT =
      Pattern.compile(AGENT_PREFIX + "(\\d{1,4}(\\.\\d{1,4}){2}(-[a-z]{1,8}\\.\\d{1,4})?)");

  private VersionCheck() {}

  /// @param peers includes recently lost peers, since the skew may be what ended the connection
  static Optional<Finding> compare(String ownVersion, List<PeerView> peers) {
    return parse(AGENT_PREFIX + ownVersion)
        .flatMap(own -> describeSkew(own, peers))
        .map(reason -> Finding.of(Code.VERSIONS_DIFFER, reason));
  }

  private static Optional<String> describeSkew(Version own, List<PeerView> peers) {
    TreeSet<Version> versions = new TreeSet<>(List.of(own));
    for (PeerView view : peers) {
      // A peer that has never synced is no replica: anybody may connect in order to ask to join.
      if (!view.peer().domains().isEmpty()) {
        parse(view.peer().agent()).ifPresent(versions::add);
      }
    }
    if (versions.size() == 1) {
      return Optional.empty();
    }
    return Optional.of(
        versions.last().equals(own)
            ? String.format(
                Locale.ROOT,
                "A peer is outdated: it runs %s, and this node %s.",
                versions.first(),
                own)
            : String.format(
                Locale.ROOT,
                "This node is outdated: it runs %s, and a peer %s.",
                own,
                versions.last()));
  }

  private static Optional<Version> parse(String agent) {
    Matcher matcher = AGENT.matcher(agent);
    return matcher.matches() ? Optional.of(Version.parse(matcher.group(1))) : Optional.empty();
  }
}
