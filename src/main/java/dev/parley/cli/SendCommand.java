package dev.parley.cli;

import dev.parley.cli.screen.LocalFile;
import dev.parley.client.Draft;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.FileUpload;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code parley chat send}: sends one message. */
@Command(name = "send", description = "Send a message.")
final class SendCommand implements Callable<Void> {

  @Spec private CommandSpec command;

  @ParentCommand private ChatCommand chat;

  @Parameters(index = "0", paramLabel = ChatCommand.RECIPIENT)
  private Recipient to;

  @Parameters(
      index = "1",
      paramLabel = "TEXT",
      arity = "0..1",
      description = "`-` reads it from standard input.")
  private String text;

  @Option(
      names = "--file",
      paramLabel = "PATH",
      description = "Attach this file, of at most 2 MB. TEXT is then optional.")
  private Path file;

  @Option(names = "--committed", description = "Wait until the node has written it to disk.")
  private boolean committed;

  @Option(
      names = "--unencrypted",
      description = {
        "If it can't be encrypted for all its readers, send it so that every node can read it.",
        "For a recipient who never had a key, this choice is remembered."
      })
  private boolean plain;

  @Override
  public Void call() throws IOException {
    if (text == null && file == null) {
      throw new ParameterException(command.commandLine(), "Missing required parameter: 'TEXT'");
    }
    String words = "-".equals(text) ? Main.terminal(command).readAll() : text == null ? "" : text;
    FileUpload upload = file == null ? null : new LocalFile(file, words).read();
    try (BlockingClient link = chat.open()) {
      WriteConcern delivery = committed ? WriteConcern.COMMITTED : WriteConcern.ACCEPTED;
      Fallback fallback = plain ? Fallback.PLAIN_TEXT : Fallback.NONE;
      EncryptedClient client = link.encrypted();
      print(
          link.await(
              upload == null
                  ? client.send(to, Draft.text(words), delivery, fallback)
                  : client.send(to, upload, words, delivery, fallback)));
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, "--unencrypted");
    }
    return null;
  }

  private void print(Sent sent) {
    if (chat.json()) {
      JsonObject line = ChatJson.receipt(sent.receipt()).put("encrypted", sent.isEncrypted());
      chat.out().println(line.put("excluded", EncryptionFormat.list(sent.excluded())).encode());
      chat.out().flush();
      return;
    }
    chat.print(sent.receipt());
    EncryptionFormat.remarks(sent).forEach(chat.err()::println);
  }
}
