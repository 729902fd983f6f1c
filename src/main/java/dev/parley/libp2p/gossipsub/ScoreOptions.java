package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.keys.PeerId;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// The parts of a peer's score that depend on the application and its network: P5 and P6 of
/// GossipSub 1.1.
///
/// @param application P5: the score from the application
/// @param colocationWeight P6: for peers of one address beyond the threshold, squared; 0 for off
/// @param colocationAllowed networks where many peers may share an address, such as 127.0.0.0/8
public record ScoreOptions(
    ToDoubleFunction<PeerId> application,
    double colocationWeight,
    List<IpNetwork> colocationAllowed) {

  public static final ScoreOptions DEFAULT = new ScoreOptions(_ -> 0, -5, List.of());

  public ScoreOptions {
    colocationAllowed = List.copyOf(colocationAllowed);
    if (colocationWeight > 0) {
      throw new IllegalArgumentException("P6 costs, it does not earn");
    }
  }

  /// Disables the IP colocation penalty (P6), for networks whose peers share one IP address.
  public ScoreOptions withoutColocation() {
    return new ScoreOptions(application, 0.0, colocationAllowed);
  }

  /// Exempts these networks from the IP colocation penalty (P6).
  public ScoreOptions withColocationAllowed(List<IpNetwork> colocationAllowed) {
    return new ScoreOptions(application, colocationWeight, colocationAllowed);
  }

  public ScoreOptions withApplication(ToDoubleFunction<PeerId> application) {
    return new ScoreOptions(application, colocationWeight, colocationAllowed);
  }
}
