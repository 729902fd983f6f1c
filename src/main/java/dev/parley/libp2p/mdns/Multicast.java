package dev.parley.libp2p.mdns;

import io.vertx.core.Future;
import java.net.InetAddress;

/** Multicast datagrams on the local network. Only for the loop's thread. */
public interface Multicast {

  /** Sets the receiver of datagrams. */
  void receiver(Receiver receiver);

  /** Sends to all, including this machine. */
  void send(byte[] packet);

  /** Whether an address is on a local network of this machine. */
  boolean isOnLink(InetAddress address);

  Future<Void> close();

  /** Receives datagrams; it may keep the array. */
  @FunctionalInterface
  interface Receiver {
    void received(InetAddress source, byte[] packet);
  }
}
