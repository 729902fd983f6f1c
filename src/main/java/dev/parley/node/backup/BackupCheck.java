package dev.parley.node.backup;

import dev.parley.node.backup.Attachments.Listed;
import dev.parley.node.backup.Manifest.Entry;
import dev.parley.node.backup.Transfer.Content;
import dev.parley.node.files.FileCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Compares the files of backups with their checksums. A file that they share is read once.
public final class BackupCheck {

  private final Map<Object, Content> known = new HashMap<>();

  /// The attachments that were found intact, by their inodes.
  private final Map<Object, Listed> sound = new HashMap<>();

  /// Verifies a backup, and returns one error message for each corrupt or missing file.
  public List<String> problems(Backup backup, BackupProgress progress) {
    Manifest manifest;
    try {
      manifest = backup.manifest();
    } catch (BackupException e) {
      return List.of(e.getMessage());
    }
    Transfer transfer = new Transfer(progress);
    transfer.expect(manifest.bytes());
    List<String> problems = new ArrayList<>();
    for (Entry entry : manifest.files()) {
      try {
        backup.require(entry, content(backup.file(entry), transfer));
      } catch (IOException e) {
        problems.add(backup.unreadable(e).getMessage());
      } catch (BackupException e) {
        problems.add(e.getMessage());
      }
    }
    try {
      manifest.attachments().forEach(backup, file -> check(backup, file, transfer, problems));
    } catch (IOException e) {
      problems.add(backup.unreadable(e).getMessage());
    } catch (BackupException e) {
      problems.add(e.getMessage());
    }
    return problems;
  }

  private void check(Backup backup, Listed file, Transfer transfer, List<String> problems) {
    try {
      Object inode = inodeOf(file.in(backup));
      if (file.equals(sound.get(inode))) {
        transfer.advance(file.bytes());
        return;
      }
      file.require(backup, FileCheck.of(file.in(backup), file.ref(), transfer::advance));
      if (inode != null) {
        sound.put(inode, file);
      }
    } catch (IOException e) {
      problems.add(backup.unreadable(e).getMessage());
    } catch (BackupException e) {
      problems.add(e.getMessage());
    }
  }

  private static @Nullable Object inodeOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .fileKey();
  }

  private Content content(Path file, Transfer transfer) throws IOException {
    Object inode = inodeOf(file);
    Content content = known.get(inode);
    if (content != null) {
      transfer.advance(content.size());
      return content;
    }
    content = transfer.read(file);
    if (inode != null) {
      known.put(inode, content);
    }
    return content;
  }
}
