package dev.parley.cli.demos;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.compat.demos.client.DemosException;
import dev.parley.compat.demos.client.DemosOptions;
import dev.parley.compat.demos.client.SignalingClient;
import dev.parley.compat.demos.client.SignalingOptions;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKey;
import dev.parley.compat.demos.proof.ProofKeys;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The options for the signaling server and the user's name.
final class DemosTarget {

  private final Command command;
  private final DemosSeed seed;
  private final Argument<URI> server;
  private final Argument<@Nullable String> name;
  private final Argument<@Nullable String> proof;
  private final Argument<Boolean> json;

  DemosTarget(Command command) {
    this.command = command;
    seed = new DemosSeed(command);
    server = serverOption(command);
    name =
        command.option(
            "--as",
            "ID",
            String.class,
            "Your name on the server: any unused name. By default 0x and your address, which"
                + " nobody else can use, and which strict servers require.");
    proof =
        command.option(
            "--proof",
            "ALGORITHM",
            String.class,
            "What signs the registration: ml-dsa, falcon or ed25519. By default ml-dsa, and ed25519"
                + " without --as.");
    json = command.jsonLinesFlag();
  }

  static Argument<URI> serverOption(Command command) {
    return command
        .option("--server", "URL", URI.class, "The server, by default ${DEFAULT-VALUE}.")
        .byDefault("ws://127.0.0.1:3005");
  }

  boolean json() {
    return json.get();
  }

  /// The user's name on the server.
  String id() {
    return name.get() == null ? SignalingOptions.idOf(addressKey(seed.read())) : name.get();
  }

  private static ProofKey addressKey(ProofKeys keys) {
    return keys.signing(ProofAlgorithm.ED25519);
  }

  /// Whether a peer is the user. False without a name and keys.
  boolean isUser(String peer) {
    return (name.get() != null || Files.exists(seed.path())) && peer.equals(id());
  }

  private ProofKey signing(ProofKeys keys) {
    if (proof.get() == null) {
      ProofKey address = addressKey(keys);
      boolean own = name.get() == null || name.get().equals(SignalingOptions.idOf(address));
      return own ? address : keys.signing(ProofAlgorithm.ML_DSA);
    }
    return keys.signing(
        ProofAlgorithm.named(proof.get())
            .orElseThrow(() ->
                command.wrongUsage(
                    "--proof must be ml-dsa, falcon or ed25519, not " + proof.get())));
  }

  /// Lists the connected peers, without registering: the server would deliver waiting messages.
  List<String> peers() {
    DemosOptions options = options();
    Vertx vertx = Await.vertx();
    try {
      return Await.await(SignalingClient.discover(vertx, options));
    } finally {
      Await.await(vertx.close());
    }
  }

  /// Connects and registers.
  ///
  /// @param missed selects the peers whose disconnection is shown
  DemosLink<SignalingClient> open(DemosOutput output, Predicate<String> missed) {
    DemosOptions connection = options();
    ProofKeys keys = seed.read();
    ProofKey signing = signing(keys);
    Vertx vertx = Await.vertx();
    try {
      SignalingOptions options =
          new SignalingOptions(
              connection,
              id(),
              signing,
              keys.kem(),
              new KnownKeysFile(vertx, seed.peersPath(), server.get().toString()));
      DemosInbox inbox = new DemosInbox(seed.inboxPath(), server.get(), "signaling " + id());
      DemosMail mail = new DemosMail(vertx, output, inbox, DemosEvents::line);
      SignalingClient client =
          SignalingClient.create(vertx, options, new DemosEvents(output, mail, missed));
      DemosLink.connect(client::connect, command.err()::println);
      return new DemosLink<>(vertx, client, mail, client::close);
    } catch (IllegalArgumentException e) {
      Await.await(vertx.close());
      throw command.wrongUsage(e.getMessage(), e);
    } catch (RuntimeException e) {
      Await.await(vertx.close());
      boolean strict =
          e instanceof DemosException error && error.details().endsWith("challenge required");
      throw strict ? new Failure(e.getMessage() + ": leave out --as", e) : e;
    }
  }

  private DemosOptions options() {
    try {
      return DemosOptions.of(server.get());
    } catch (IllegalArgumentException e) {
      throw command.wrongUsage(e.getMessage(), e);
    }
  }
}
