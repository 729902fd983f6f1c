package dev.parley.cli.load;

import dev.parley.protocol.NodeId;
import java.net.URI;
import java.util.OptionalLong;
import javax.net.ssl.SSLContext;

/// The node under load.
///
/// @param tls verifies the node's certificate if the URL is `https`
/// @param pid the node's process, if it runs on this machine
public record LoadTarget(URI url, NodeId id, SSLContext tls, OptionalLong pid) {

  boolean usesTls() {
    return url.getScheme().equals("https");
  }

  int port() {
    if (url.getPort() >= 0) {
      return url.getPort();
    }
    return usesTls() ? 443 : 80;
  }
}
