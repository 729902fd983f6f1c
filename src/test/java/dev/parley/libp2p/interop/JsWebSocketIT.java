package dev.parley.libp2p.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.interop.PeerPair.Kind;
import dev.parley.libp2p.keys.KeyType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A host of ours dials a WebSocket on which js-libp2p listens.
@Tag("release")
class JsWebSocketIT {

  private static final long BYTES = 4 << 20;

  @Test
  void streams_carry_bytes_in_both_directions() {
    Kind kind = new Kind(JsStack.JS3, KeyType.SECP256K1, Dialler.JAVA);
    try (PeerPair meeting = PeerPair.of(kind, JsOptions::listeningOnWebSocket)) {
      JavaPeer java = meeting.java();
      JsPeer js = meeting.js();

      assertThat(java.connectionTo(js.id()).remoteAddress().isWebSocket()).isTrue();
      js.echo(java.id(), 10, 10_000);
      java.stream(js.id(), TestProtocols.UPLOAD, stream -> TestProtocols.upload(stream, BYTES));
      java.stream(js.id(), TestProtocols.DOWNLOAD, stream -> TestProtocols.download(stream, BYTES));
    }
  }
}
