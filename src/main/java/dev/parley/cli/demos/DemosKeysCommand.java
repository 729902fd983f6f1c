package dev.parley.cli.demos;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.proof.ProofAlgorithm;
import dev.parley.compat.demos.proof.ProofKeys;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.Function;

/// `parley demos keys`: the seed file from which all keys are derived.
final class DemosKeysCommand extends Command {

  DemosKeysCommand() {
    super("Create and show your keys for Demos servers.");
    subcommand("new", Create::new);
    subcommand("forget", Forget::new);
    subcommand("known", Known::new);
    subcommand("show", Show::new);
  }

  private final class Create extends Command implements Runnable {

    private final DemosSeed seed = new DemosSeed(this);

    Create() {
      super(
          "Create a seed file, and show your address on L2PS servers.",
          "Keep a copy of the file: your keys are lost with it.");
    }

    @Override
    public void run() {
      print(address(seed.create()));
      err().println("Keep a copy of " + seed.path() + ": without it, your keys are lost.");
      err().flush();
    }
  }

  private final class Show extends Command implements Runnable {

    private final DemosSeed seed = new DemosSeed(this);
    private final Argument<Boolean> json = flag("--json", "Print one JSON object.");

    Show() {
      super("Show your address on L2PS servers; with --json all public keys.");
    }

    @Override
    public void run() {
      ProofKeys keys = seed.read();
      print(json.get() ? publicKeys(keys).encode() : address(keys));
    }
  }

  private final class Known extends Command implements Runnable {

    private final DemosSeed seed = new DemosSeed(this);
    private final Argument<URI> server = DemosTarget.serverOption(this);

    Known() {
      super("List the peers of a server whose keys are stored.");
    }

    @Override
    public void run() {
      for (String peer : ask(seed, server.get(), KnownKeysFile::peers)) {
        print(Printable.of(peer));
      }
    }
  }

  private final class Forget extends Command implements Runnable {

    private final DemosSeed seed = new DemosSeed(this);
    private final Argument<URI> server = DemosTarget.serverOption(this);
    private final Argument<String> peer = parameter("PEER", String.class);

    Forget() {
      super("Forget a peer's stored key, after the peer has replaced it.");
    }

    @Override
    public void run() {
      if (!ask(seed, server.get(), keys -> keys.forget(peer.get()))) {
        throw new Failure("no key of " + peer.get() + " is known");
      }
    }
  }

  private static <T> T ask(
      DemosSeed seed, URI server, Function<KnownKeysFile, Future<T>> question) {
    Vertx vertx = Await.vertx();
    try {
      KnownKeysFile keys = new KnownKeysFile(vertx, seed.peersPath(), server.toString());
      return Await.await(question.apply(keys));
    } finally {
      // Closes Vert.x separately, since a chained future would complete on the closed event loop.
      Await.await(vertx.close());
    }
  }

  private static JsonObject publicKeys(ProofKeys keys) {
    JsonObject json = new JsonObject().put("address", address(keys));
    for (ProofAlgorithm algorithm : ProofAlgorithm.values()) {
      json.put(algorithm.wireName(), base64(keys.signing(algorithm).publicKey()));
    }
    return json.put("ml-kem", base64(keys.kem().publicKey().encoded().view()));
  }

  static String address(ProofKeys keys) {
    return HexFormat.of().formatHex(keys.signing(ProofAlgorithm.ED25519).publicKey());
  }

  private static String base64(byte[] key) {
    return Base64.getEncoder().encodeToString(key);
  }

  private void print(String line) {
    out().println(line);
    out().flush();
  }
}
