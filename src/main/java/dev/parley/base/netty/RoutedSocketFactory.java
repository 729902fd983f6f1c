package dev.parley.base.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocketFactory;

/// Makes an `HttpsURLConnection` connect to the address that [Routes] chooses. The connection asks
/// for an unconnected socket, and adds TLS for the URL's host name afterwards.
public final class RoutedSocketFactory extends SSLSocketFactory {

  private final SSLSocketFactory tls;
  private final Consumer<Socket> onCreate;

  /// @param onCreate gets each plain socket, by which another thread can abort a request
  public RoutedSocketFactory(SSLSocketFactory tls, Consumer<Socket> onCreate) {
    this.tls = tls;
    this.onCreate = onCreate;
  }

  @Override
  public Socket createSocket() {
    Socket socket =
        new Socket() {
          @Override
          public void connect(SocketAddress endpoint, int timeoutMs) throws IOException {
            InetSocketAddress named = (InetSocketAddress) endpoint;
            InetAddress routed = Routes.resolve(named.getHostString());
            super.connect(new InetSocketAddress(routed, named.getPort()), timeoutMs);
          }
        };
    onCreate.accept(socket);
    return socket;
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    return tls.createSocket(plain, host, port, autoClose);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return tls.createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return tls.createSocket(host, port, local, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return tls.createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return tls.createSocket(host, port, local, localPort);
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return tls.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return tls.getSupportedCipherSuites();
  }
}
