package dev.parley.libp2p.interop;

/// Which of the two sides opens the connection.
enum Dialler {
  JAVA {
    @Override
    void connect(JavaPeer java, JsPeer js) {
      java.dial(js.address());
      js.awaitConnection(java.id());
    }
  },
  JS {
    @Override
    void connect(JavaPeer java, JsPeer js) {
      js.dial(java.address());
      java.until(() -> java.host().connection(js.id()) != null);
    }
  };

  /// Dials, and waits for the other side, which finishes the handshake later.
  abstract void connect(JavaPeer java, JsPeer js);
}
