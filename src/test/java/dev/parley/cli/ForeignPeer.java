package dev.parley.cli;

import static dev.parley.Wait.await;

import dev.parley.Programs;
import dev.parley.npm.NodePrograms;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A process with a libp2p peer that is set up as the page on libp2p says. */
final class ForeignPeer implements AutoCloseable {

  /** What a peer is written in. */
  enum Language {
    GO,
    RUST,
    JAVASCRIPT;

    private List<String> command;

    /** How to start it; the first call builds it, which takes minutes in Rust. */
    synchronized List<String> command() throws IOException, InterruptedException {
      if (command == null) {
        command = build();
      }
      return command;
    }

    private List<String> build() throws IOException, InterruptedException {
      Path target = Path.of("target").toAbsolutePath();
      return switch (this) {
        case GO -> {
          String program = target.resolve("go").resolve("peer").toString();
          run("src/test/go", "go", "build", "-o", program, "./peer");
          yield List.of(program);
        }
        case RUST -> {
          run("src/test/rust", "cargo", "build", "--quiet", "--target-dir", target + "/rust");
          yield List.of(target.resolve("rust/debug/peers").toString());
        }
        case JAVASCRIPT ->
            List.of("node", NodePrograms.install("stack3", "js-libp2p") + "/stack3/peer.mjs");
      };
    }

    private static void run(String directory, String... command)
        throws IOException, InterruptedException {
      Process process =
          new ProcessBuilder(command)
              .directory(Path.of(directory).toFile())
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.INHERIT)
              .start();
      if (process.waitFor() != 0) {
        throw new AssertionError(String.join(" ", command) + " failed in " + directory);
      }
    }
  }

  private final Language language;
  private final Process process;
  private final PrintWriter orders;
  private final CompletableFuture<String> address = new CompletableFuture<>();
  private final Set<String> heard = Collections.synchronizedSet(new LinkedHashSet<>());

  private ForeignPeer(Language language, Process process) {
    this.language = language;
    this.process = process;
    this.orders = new PrintWriter(process.outputWriter(), true);
  }

  /** Starts a peer that joins through a node. */
  static ForeignPeer start(Language language, String node)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(language.command());
    command.add(node);
    Process process = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    ForeignPeer peer = new ForeignPeer(language, process);
    Thread reader = new Thread(peer::read, language + " peer");
    reader.setDaemon(true);
    reader.start();
    return peer;
  }

  private void read() {
    try (BufferedReader lines = process.inputReader()) {
      for (String line; (line = lines.readLine()) != null; ) {
        if (line.startsWith("ready ")) {
          address.complete(line.substring("ready ".length()));
        } else {
          heard.add(line);
        }
      }
    } catch (IOException e) {
      // The process was killed.
    }
    address.completeExceptionally(new AssertionError("the peer in " + language + " has ended"));
  }

  Language language() {
    return language;
  }

  /** Its address, once it has joined. */
  String address() {
    return await(address);
  }

  /** Connects it to another peer, once more if it is connected. */
  void dial(String other) {
    orders.println("dial " + other);
  }

  /** The ids of all messages that it heard. */
  Set<String> heard() {
    synchronized (heard) {
      return Set.copyOf(heard);
    }
  }

  /** Stops it in the middle of whatever it does, or lets it go on. */
  void freeze(boolean frozen) throws IOException, InterruptedException {
    Programs.signal(process, frozen ? "STOP" : "CONT");
  }

  /** Ends it as {@code kill -9} does. */
  @Override
  public void close() {
    process.destroyForcibly();
  }
}
