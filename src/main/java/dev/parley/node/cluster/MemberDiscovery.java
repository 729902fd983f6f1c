package dev.parley.node.cluster;

import dev.parley.base.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Responses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks for members at a list of hosts. It resolves each name anew for every search and uses all
/// its addresses, so one name in DNS can stand for members that come and go.
final class MemberDiscovery extends TCPPING {

  /// Limits the DNS results per host name, since each connection attempt uses a thread.
  static final int MAX_ADDRESSES_PER_NAME = 64;

  private static final Logger LOG = LoggerFactory.getLogger(MemberDiscovery.class);

  private final List<HostPort> hosts;

  MemberDiscovery(List<HostPort> hosts) {
    this.hosts = hosts;
    setId(ClassConfigurator.getProtocolId(TCPPING.class));
    initial_hosts_set_programmatically = true;
    num_discovery_runs = 3;
    // The list need not be complete: each member answers with the addresses of all.
    return_entire_cache = true;
    // JGroups also dials the addresses at which it has last seen members.
    max_dynamic_hosts = MAX_ADDRESSES_PER_NAME;
  }

  @Override
  public void findMembers(List<Address> members, boolean isFirstSearch, Responses responses) {
    setInitialHosts2(hosts.stream().flatMap(MemberDiscovery::resolve).toList());
    super.findMembers(members, isFirstSearch, responses);
  }

  private static Stream<PhysicalAddress> resolve(HostPort host) {
    try {
      return Stream.of(InetAddress.getAllByName(host.host()))
          .limit(MAX_ADDRESSES_PER_NAME)
          .map(address -> new IpAddress(address, host.port()));
    } catch (UnknownHostException _) {
      // An unresolved name is normal while the first members start.
      LOG.debug("{} has no address", host.host());
      return Stream.empty();
    }
  }
}
