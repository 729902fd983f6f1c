package dev.parley.client.archive;

import dev.parley.base.Malformed;
import dev.parley.base.SecretFile;
import dev.parley.client.e2ee.ArchiveKey;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleConsumer;

/**
 * One file with a user's keys, shared settings and history, encrypted with a passphrase. The web
 * client calls it a backup file. The methods need no node. They block, so do not call them on an
 * event loop. Each reports its progress as a share from 0 to 1.
 */
public final class Archive {

  /**
   * What an archive has.
   *
   * @param messages the number of texts, without edits and reactions
   * @param files the number of saved files. Only the web client writes and restores them.
   */
  public record Contents(Instant saved, int chats, long messages, int files) {}

  private final Path file;
  private final ArchiveKey fileKey;
  private final ArchivedAccount account;
  private final Contents contents;

  private Archive(Path file, ArchiveKey fileKey, DoubleConsumer progress) throws IOException {
    this.file = file;
    this.fileKey = fileKey;
    ArchiveReader checked = read(new ArchiveReader.Visitor() {}, progress);
    this.account = checked.account();
    this.contents = checked.contents();
  }

  /**
   * Saves what a device has, without disappearing messages. It replaces the file only when the new
   * one is complete.
   *
   * @param storage that of the key
   */
  public static Contents save(
      Path file, char[] passphrase, SigningKey key, ChatStorage storage, DoubleConsumer progress)
      throws IOException {
    if (passphrase.length == 0) {
      throw new IllegalArgumentException("the passphrase must not be empty");
    }
    if (!storage.mayBelongTo(key.address())) {
      throw new IllegalArgumentException("the storage belongs to another key");
    }
    AtomicReference<Contents> saved = new AtomicReference<>();
    SecretFile.replaceConcurrently(
        file,
        channel -> {
          Container.Output out =
              new Container.Output(
                  Channels.newOutputStream(channel), passphrase, Container.newDerivation());
          saved.set(new ArchiveWriter(out, key, storage).write(progress));
        });
    return saved.get();
  }

  /**
   * Reads and checks a whole archive, and changes nothing.
   *
   * @throws ArchiveException if the file is no archive or is damaged, or the passphrase is wrong
   */
  public static Archive open(Path file, char[] passphrase, DoubleConsumer progress)
      throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new Archive(file, Container.unlock(in, passphrase), progress);
    } catch (Malformed e) {
      throw new ArchiveException(
          ArchiveException.Reason.DAMAGED, "the archive is damaged: " + e.getMessage());
    }
  }

  /** The key of its user, for a machine that has none yet. */
  public SigningKey key() {
    return account.key();
  }

  public Contents contents() {
    return contents;
  }

  /**
   * Adds the archive to what a device has. Nothing that the device has deleted comes back. If it is
   * interrupted, call it again. Create the {@code ChatClient} afterwards.
   *
   * @param storage it gets the archive's secret if it has none.
   * @throws ArchiveException if the storage belongs to another user
   */
  public void restore(ChatStorage storage, DoubleConsumer progress) throws IOException {
    if (!storage.mayBelongTo(key().address())) {
      throw new ArchiveException(
          ArchiveException.Reason.OTHER_USER,
          "the archive belongs to " + key().address() + ", but this device to another user");
    }
    new Merge(storage, account).run(this, progress);
  }

  ArchiveReader read(ArchiveReader.Visitor visitor, DoubleConsumer progress) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      ArchiveReader reader = new ArchiveReader(new Container.Input(in, Files.size(file), fileKey));
      reader.readAll(visitor, progress);
      return reader;
    }
  }
}
