package dev.parley.cli;

import dev.parley.mail.Mail;
import dev.parley.mail.MailOptions;
import dev.parley.node.ParleyOptions;
import dev.parley.store.Repair;
import dev.parley.store.StoreOptions;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code parley repair}: builds new databases from the readable data of damaged ones. */
@Command(
    name = "repair",
    description = {
      "Build a new database from all readable data of a damaged one, which is kept.",
      "The node must be stopped. When it runs again, it gets missing records from its peers."
    })
final class RepairCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The node's data directory (default: ./data).")
  private Path data = Path.of("data");

  @Option(
      names = "--rebuild",
      description = "Rebuild even if no file is damaged, to create all indexes again.")
  private boolean rebuild;

  @Option(
      names = "--accept-loss",
      description = "Don't repair; only remove the warning that records are missing.")
  private boolean acceptLoss;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    Path records = ParleyOptions.database(data);
    Path mail = MailOptions.directory(data);
    boolean hasMail = Repair.isPossible(mail);
    if (acceptLoss) {
      Repair.acceptLoss(records);
      if (hasMail) {
        Repair.acceptLoss(mail);
      }
      return 0;
    }
    Consumer<String> lines =
        line -> {
          out.println(line);
          out.flush();
        };
    Repair.records(StoreOptions.at(records), rebuild, lines);
    if (hasMail) {
      Mail.repair(StoreOptions.at(mail), rebuild, lines);
    }
    return 0;
  }
}
