package dev.parley.node.cluster;

import static java.util.Objects.requireNonNull;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.BasicTCP;
import org.jgroups.protocols.TCP;
import org.jspecify.annotations.Nullable;

/// The lowest layer of JGroups: its transport for TCP, on a [TlsServer].
final class TlsTransport extends BasicTCP {

  private final InetSocketAddress address;
  private final SSLContext tls;
  private @Nullable TlsServer server;

  TlsTransport(InetSocketAddress address, SSLContext tls) {
    this.address = address;
    this.tls = tls;
    setId(ClassConfigurator.getProtocolId(TCP.class));
    setBindAddress(address.getAddress());
    setBindPort(address.getPort());
  }

  @Override
  public void start() throws Exception {
    server = new TlsServer(getThreadFactory(), getTimer(), address, tls, this::suspect);
    server.receiver(this);
    super.start();
  }

  /// Reports an unreachable member as suspect, so that a killed process is detected at the next
  /// heartbeat. JGroups verifies the suspicion.
  private void suspect(Address unreachable) {
    List<Address> suspects =
        List.copyOf(members).stream()
            .filter(member -> unreachable.equals(getPhysicalAddressFromCache(member)))
            .toList();
    if (!suspects.isEmpty()) {
      up_prot.up(new Event(Event.SUSPECT, suspects));
    }
  }

  @Override
  public void stop() {
    super.stop();
    server().stop();
  }

  @Override
  protected void handleConnect() throws Exception {
    server().start();
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) throws Exception {
    server().send(to, data, offset, length);
  }

  @Override
  public void retainAll(Collection<Address> members) {
    server().retainAll(members);
  }

  @Override
  public String printConnections() {
    return server().printConnections();
  }

  @Override
  protected @Nullable PhysicalAddress getPhysicalAddress() {
    return server == null ? null : (PhysicalAddress) server.localAddress();
  }

  private TlsServer server() {
    return requireNonNull(server, "the transport has not started");
  }
}
