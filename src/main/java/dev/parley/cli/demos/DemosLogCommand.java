package dev.parley.cli.demos;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.mail.AuditEntry;
import dev.parley.compat.demos.mail.AuditLog;
import dev.parley.compat.demos.mail.AuditLog.Head;
import dev.parley.compat.demos.mail.AuditLog.Summary;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley demos log`: prints and verifies the audit log of a node's Demos servers.
final class DemosLogCommand extends Command implements Callable<Integer> {

  private static final int CHANGED = 1;

  private final DataDirectory data = new DataDirectory(this);
  private final Argument<Boolean> verify =
      flag("--verify", "Verify the whole log instead of printing entries.");
  private final Argument<List<String>> signers =
      repeatableOption(
          "--signer",
          "PEERID",
          String.class,
          "With --verify: the peer id of another node whose signatures are accepted.");
  private final Argument<@Nullable String> noted =
      option(
          "--noted",
          "N:HASH",
          String.class,
          "With --verify: an end= that was printed earlier, which the log must still contain.");
  private final Argument<@Nullable Long> from =
      option("--from", "N", long.class, "Start with entry N.");
  private final Argument<@Nullable String> realm =
      option(
          "--realm",
          "REALM",
          String.class,
          "Only entries of this realm: signaling, or l2ps: and the name of a network.");
  private final Argument<Boolean> json = jsonLinesFlag();

  private final Set<String> seen = new TreeSet<>();
  @LateInit private Set<String> trusted;

  DemosLogCommand() {
    super(
        "Show the audit log of Demos servers: sender, recipient, time and hash of each message.",
        "With --verify, check every hash and signature, and list what was changed.",
        "The node may be running; later entries are ignored.");
  }

  @Override
  public Integer call() {
    if (verify.get()
        ? from.get() != null || realm.get() != null
        : noted.get() != null || !signers.get().isEmpty()) {
      throw wrongUsage(
          "--signer and --noted need --verify; --from and --realm can't be used with it");
    }
    try (AuditLog log = AuditLog.open(MailOptions.directory(data.path()))) {
      boolean whole = !verify.get() || verify(log, out());
      if (!verify.get()) {
        log.read(from.get() == null ? 0 : from.get(), entry -> print(entry, out()));
      }
      out().flush();
      return whole ? 0 : CHANGED;
    }
  }

  private boolean print(AuditEntry entry, PrintWriter out) {
    if (realm.get() == null || realm.get().equals(entry.realm())) {
      out.println(json.get() ? json(entry).encode() : text(entry));
    }
    return true;
  }

  private static String text(AuditEntry entry) {
    return String.format(
        Locale.ROOT,
        "%d %s %s %s -> %s sha256=%s",
        entry.sequence(),
        Instant.ofEpochMilli(entry.timeMs()),
        Printable.of(entry.realm()),
        Printable.of(entry.from()),
        Printable.of(entry.to()),
        entry.content());
  }

  private static JsonObject json(AuditEntry entry) {
    return new JsonObject()
        .put("sequence", entry.sequence())
        .put("time_ms", entry.timeMs())
        .put("realm", entry.realm())
        .put("from", entry.from())
        .put("to", entry.to())
        .put("content_sha256", entry.content().toHex())
        .put("hash", entry.hash().toHex());
  }

  private boolean verify(AuditLog log, PrintWriter out) {
    trusted = trusted();
    Summary summary =
        log.verify(
            this::findError,
            head(),
            problem ->
                out.println(
                    json.get() ? new JsonObject().put("problem", problem).encode() : problem));
    String end = summary.end().sequence() + ":" + summary.end().hash();
    if (json.get()) {
      out.println(
          new JsonObject()
              .put("entries", summary.entries())
              .put("removed", summary.start())
              .put("end", end)
              .put("signatures", summary.checkpoints())
              .put("signers", seen.stream().toList())
              .put("problems", summary.problems())
              .encode());
    } else {
      out.printf(
          Locale.ROOT,
          "entries=%d removed=%d end=%s signatures=%d signers=%s problems=%d%n",
          summary.entries(),
          summary.start(),
          end,
          summary.checkpoints(),
          String.join(",", seen),
          summary.problems());
    }
    return summary.problems() == 0;
  }

  /// The accepted signers: the node to which the directory belongs, and those of --signer.
  private Set<String> trusted() {
    Set<String> names = new TreeSet<>();
    for (String signer : signers.get()) {
      try {
        names.add(PeerId.parse(signer).toString());
      } catch (MalformedException e) {
        throw wrongUsage("--signer must be a peer id: " + e.getMessage(), e);
      }
    }
    Path key = data.settings().keyFile();
    if (Files.exists(key)) {
      try {
        names.add(HostKeyFile.load(key).peerId().toString());
      } catch (IOException | MalformedException e) {
        throw new Failure("cannot read the node's key: " + e.getMessage(), e);
      }
    }
    if (names.isEmpty()) {
      throw new Failure("there is no " + key + " with the node's key: name the node with --signer");
    }
    return names;
  }

  private @Nullable String findError(Bytes signer, byte[] message, byte[] signature) {
    PublicKey key;
    try {
      key = PublicKey.decode(signer.view());
    } catch (MalformedException _) {
      return "has an invalid public key";
    }
    String name = key.peerId().toString();
    seen.add(name);
    if (!trusted.contains(name)) {
      return "was made by another node: " + name;
    }
    return key.verify(message, signature) ? null : "is wrong";
  }

  private @Nullable Head head() {
    if (noted.get() == null) {
      return null;
    }
    try {
      int colon = noted.get().indexOf(':');
      long sequence = Long.parseLong(noted.get().substring(0, Math.max(0, colon)));
      return new Head(
          sequence, Bytes.of(HexFormat.of().parseHex(noted.get().substring(colon + 1))));
    } catch (IllegalArgumentException e) {
      throw wrongUsage("--noted must be N:HASH as --verify prints it as end=", e);
    }
  }
}
