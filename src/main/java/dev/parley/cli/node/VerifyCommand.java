package dev.parley.cli.node;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.crypto.Signatures;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileInspection;
import dev.parley.node.store.integrity.Verifier;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

/// `parley verify`: checks a data directory.
public final class VerifyCommand extends Command implements Callable<Integer> {

  private static final int DISAGREES = 1;

  private final OperatorKeyFile operator = OperatorKeyFile.ofDataDirectory(this);
  private final Argument<Boolean> signatures =
      flag(
          "--signatures",
          "Also verify every signature, which takes about 50 microseconds per record.");
  private final Argument<Boolean> json = jsonLinesFlag();

  public VerifyCommand() {
    super(
        "Check all indexes, digests and files of a data directory, and list every error.",
        "The node may be running; later changes are ignored.");
  }

  @Override
  public Integer call() throws IOException {
    boolean agrees = verify();
    out().flush();
    return agrees ? 0 : DISAGREES;
  }

  private boolean verify() throws IOException {
    Path data = operator.directory();
    Signatures verifier = new Signatures(Secp256k1.load());
    BiConsumer<Object, Object> report =
        (place, problem) ->
            out().println(json.get() ? disagreement(place, problem) : place + " " + problem);
    Verifier.Summary summary =
        Verifier.verify(
            NodeOptions.storeIn(data),
            record -> !signatures.get() || verifier.verify(record),
            report::accept);
    FileInspection.Summary files =
        new FileInspection(FileDirectory.in(data)).verify(report::accept);
    long disagreements = summary.disagreements() + files.damaged();
    if (json.get()) {
      JsonObject line = new JsonObject().put("records", summary.records());
      line.put("derived_rows", summary.derivedRows());
      line.put("files", files.files()).put("file_bytes", files.bytes());
      out().println(line.put("disagreements", disagreements).encode());
    } else {
      out()
          .printf(
              Locale.ROOT,
              "records=%d derived_rows=%d files=%d file_bytes=%d disagreements=%d%n",
              summary.records(),
              summary.derivedRows(),
              files.files(),
              files.bytes(),
              disagreements);
    }
    return disagreements == 0;
  }

  private static String disagreement(Object place, Object problem) {
    return new JsonObject()
        .put("place", String.valueOf(place))
        .put("problem", String.valueOf(problem))
        .encode();
  }
}
