package dev.parley.client.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A regular file, which is open only while a slice is read.
record PathSlices(Path path, long size) implements Slices {

  @Override
  public byte[] read(int index) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      int length = Slices.length(size, index);
      byte[] slice = Slices.read(channel, Slices.start(index), length);
      if (slice.length != length || channel.size() != size) {
        throw changed(path.getFileName().toString());
      }
      return slice;
    } catch (NoSuchFileException _) {
      throw changed(path.getFileName().toString());
    }
  }

  static FileException changed(String name) {
    return new FileException(
        FileException.Reason.CHANGED, name + " changed while it was being sent; send it again");
  }
}
