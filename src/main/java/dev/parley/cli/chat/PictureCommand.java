package dev.parley.cli.chat;

import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.media.ProfilePicture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley chat picture` and `parley chat group picture`.
final class PictureCommand extends Command implements Callable<Integer> {

  /// The size limit of the input file. It exceeds that of a picture, since stripping metadata may
  /// shrink the file enough.
  private static final int MAX_FILE_BYTES = 1 << 20;

  private static final String HINT = "; the web client can crop and shrink any photo";

  private final ChatCommand chat;

  /// The group whose picture is set, or null for the user's own picture.
  private final @Nullable Argument<String> group;

  private final Argument<@Nullable Path> file;
  private final Argument<Boolean> remove;

  private PictureCommand(ChatCommand chat, boolean isOfGroup, String summary) {
    super(summary, "It is not encrypted: those who run nodes can see it.");
    this.chat = chat;
    group = isOfGroup ? parameter("GROUP", String.class) : null;
    file =
        parameter("FILE", Path.class, "A PNG, JPEG or WebP of at most 4 KiB and 512 x 512 pixels.")
            .optional();
    remove = flag("--remove", "Remove the picture.");
  }

  static PictureCommand ofUser(ChatCommand chat) {
    return new PictureCommand(chat, false, "Set or remove your picture.");
  }

  static PictureCommand ofGroup(ChatCommand chat) {
    return new PictureCommand(chat, true, "Set or remove the picture of the group.");
  }

  @Override
  public Integer call() throws IOException {
    if (remove.get() == (file.get() != null)) {
      throw wrongUsage("give either FILE or --remove");
    }
    byte[] picture = remove.get() ? new byte[0] : read(file.get());
    try (BlockingClient link = chat.open()) {
      if (group == null) {
        link.await(link.encrypted().setPicture(picture));
      } else {
        chat.print(
            link.await(
                link.client().groups().setPicture(link.resolve().group(group.get()), picture)));
      }
    }
    return 0;
  }

  private static byte[] read(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      throw new Failure("there is no file " + path);
    }
    long size = Files.size(path);
    if (size == 0 || size > MAX_FILE_BYTES) {
      throw new Failure(
          String.format(
              Locale.ROOT,
              "the file has %d bytes, but a picture has 1 to %d%s",
              size,
              ProfilePicture.MAX_BYTES,
              HINT));
    }
    try {
      return ProfilePicture.prepare(Files.readAllBytes(path)).toArray();
    } catch (MalformedException unfit) {
      throw new Failure(unfit.getMessage() + HINT);
    }
  }
}
