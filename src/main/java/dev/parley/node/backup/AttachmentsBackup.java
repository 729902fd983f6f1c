package dev.parley.node.backup;

import static java.util.Objects.requireNonNull;

import dev.parley.node.backup.Attachments.Listed;
import dev.parley.node.files.FileCheck;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileInspection;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Copies the attachments, which a node may be writing and deleting. It copies only pieces that
/// match their list, and shares a file with the previous backup if that has all its pieces.
final class AttachmentsBackup {

  private final FileDirectory source;
  private final FileDirectory target;
  private final Path index;
  private final UnfinishedBackup draft;
  private final Transfer transfer;
  private final List<String> notes;

  private @Nullable FileDirectory previous;

  private long newBytes;
  private long damagedInNode;
  private long damagedInBackup;

  AttachmentsBackup(
      Path source,
      Path folder,
      @Nullable Backup previous,
      UnfinishedBackup draft,
      Transfer transfer,
      List<String> notes) {
    this.source = new FileDirectory(source);
    this.target = FileDirectory.in(Backup.data(folder));
    this.index = Attachments.index(folder);
    this.previous = previous == null ? null : FileDirectory.in(Backup.data(previous.folder()));
    this.draft = draft;
    this.transfer = transfer;
    this.notes = notes;
  }

  /// The size of the pieces that are not shared with the previous backup.
  long newBytes() {
    return newBytes;
  }

  Attachments run() throws IOException {
    transfer.expect(new FileInspection(source).usage().bytes());
    long count = 0;
    long bytes = 0;
    try (FileChannel channel = PrivateFiles.open(index, StandardOpenOption.CREATE_NEW);
        Writer lines = Channels.newWriter(channel, StandardCharsets.US_ASCII)) {
      for (int shard = 0; shard < FileDirectory.SHARDS; shard++) {
        for (FileRef ref : source.list(shard)) {
          FileCheck saved = save(ref);
          if (saved.hasList()) {
            lines.write(new Listed(ref, saved.bytes()).line());
            count++;
            bytes += saved.bytes();
          }
        }
      }
      lines.flush();
      channel.force(true);
    }
    addNotes();
    return new Attachments(count, bytes, new Transfer(BackupProgress.NONE).read(index).sha256());
  }

  private FileCheck save(FileRef ref) throws IOException {
    FileCheck claimed = FileCheck.claimed(source.file(ref));
    if (!claimed.hasList()) {
      damagedInNode += claimed.defect() == null ? 0 : 1;
      return claimed;
    }
    FileCheck shared = previous == null ? null : share(ref, claimed);
    return shared != null ? shared : copy(ref, claimed);
  }

  /// Hard-links an attachment from the previous backup; returns null if it must be copied instead.
  private @Nullable FileCheck share(FileRef ref, FileCheck claimed) throws IOException {
    Path earlier = requireNonNull(previous).file(ref);
    FileCheck found;
    try {
      if (!covers(FileCheck.claimed(earlier), claimed)) {
        return null;
      }
      found = FileCheck.of(earlier, ref, transfer::advance);
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      found = null;
    }
    if (found == null || found.problem() != null || !covers(found, claimed)) {
      damagedInBackup++;
      return null;
    }
    PrivateFiles.createDirectory(requireNonNull(target.file(ref).getParent()));
    try {
      Files.createLink(target.file(ref), earlier);
      return found;
    } catch (IOException | UnsupportedOperationException noHardLinks) {
      previous = null;
      notes.add("cannot make hard links to the files in the previous backup, so they are copied");
      return null;
    }
  }

  private static boolean covers(FileCheck copy, FileCheck original) {
    BitSet lacking = (BitSet) original.sound().clone();
    lacking.andNot(copy.sound());
    return copy.size() == original.size() && lacking.isEmpty();
  }

  private FileCheck copy(FileRef ref, FileCheck claimed) throws IOException {
    draft.requireSpace(claimed.bytes());
    Path copy = target.file(ref);
    FileCheck found = Attachments.copy(source.file(ref), ref, copy, transfer);
    damagedInNode += found.problem() == null ? 0 : 1;
    if (!found.hasList()) {
      Files.delete(copy);
      return found;
    }
    FileCheck readBack = FileCheck.of(copy, ref, _ -> {});
    if (!readBack.hasList() || !readBack.sound().equals(found.sound())) {
      throw new BackupException("the copy " + copy + " differs from what was written");
    }
    newBytes += found.bytes();
    return found;
  }

  private void addNotes() {
    if (damagedInNode > 0) {
      notes.add(
          String.format(
              Locale.ROOT,
              "left out the damaged parts of %s files in %s: stop the node and run `parley repair`",
              damagedInNode,
              source.path()));
    }
    if (damagedInBackup > 0) {
      notes.add(
          String.format(
              Locale.ROOT,
              "%s files are damaged in the previous backup; the new backup does not use those copies",
              damagedInBackup));
    }
  }
}
