package dev.parley.cli.direct;

import dev.parley.cli.shell.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The name that p2p-chat puts before each line. It isn't verified.
record Nickname(String name) {

  static final int MAX_BYTES = 64;

  /// Parses a nickname; empty if it is blank, too long or not printable.
  static Optional<Nickname> of(String typed) {
    String name = typed.strip();
    boolean fits = !name.isEmpty() && name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    return fits && Printable.of(name).equals(name)
        ? Optional.of(new Nickname(name))
        : Optional.empty();
  }

  String says(String text) {
    return name + "> " + text;
  }

  String becomes(Nickname other) {
    return "! " + name + " changed their nickname to " + other.name;
  }

  String leaves() {
    return "!" + name + " left the chat";
  }
}
