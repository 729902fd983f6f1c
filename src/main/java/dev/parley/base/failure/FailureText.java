package dev.parley.base.failure;

import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/// Describes an exception for an operator. The messages of Java are often just the name of a file,
/// or missing.
public final class FailureText {

  /// The minimum suggested heap, which fits the 256 MiB that scrypt needs to unlock a key file,
  /// with any garbage collector.
  private static final long SUGGESTED_HEAP_MIB = 512;

  private FailureText() {}

  public static String of(Throwable failure) {
    if (failure instanceof FileSystemException file) {
      return ofFile(file);
    }
    if (failure instanceof CharacterCodingException) {
      return "it is not UTF-8";
    }
    if (failure instanceof UnknownHostException || failure instanceof UnresolvedAddressException) {
      return "there is no such host: " + failure.getMessage();
    }
    if (failure instanceof Error error) {
      return ofError(error);
    }
    if (failure.getMessage() == null) {
      return unexpected(failure);
    }
    return SocketFailures.describe(failure)
        .replaceFirst("Failed to resolve '([^']*)'.*", "there is no such host: $1");
  }

  private static String ofFile(FileSystemException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "there is no such file";
      case FileAlreadyExistsException _ -> "it is not a directory";
      case AccessDeniedException _ -> "permission denied";
      default ->
          String.valueOf(failure.getReason() == null ? failure.getMessage() : failure.getReason());
    };
  }

  /// Suggests twice the current heap, and at least what the unlocking of a key file needs.
  public static String heapTooSmall() {
    long heapMib = Runtime.getRuntime().maxMemory() >> 20;
    long suggested = Math.max(SUGGESTED_HEAP_MIB, 2 * heapMib);
    return "the Java heap is too small: raise it, for instance with -Xmx" + suggested + "m";
  }

  private static String ofError(Error error) {
    String message = String.valueOf(error.getMessage());
    if (error instanceof OutOfMemoryError) {
      if (message.contains("native thread")) {
        return "the system permits no more threads: raise the limit of processes (ulimit -u, or"
            + " TasksMax with systemd) or of memory (ulimit -v)";
      }
      return message.contains("direct buffer")
          ? "the memory outside of the Java heap is used up: raise -XX:MaxDirectMemorySize"
          : heapTooSmall();
    }
    if (error instanceof StackOverflowError) {
      return "the stack of a thread is too small: start Java without -Xss";
    }
    if (error instanceof LinkageError) {
      return "a part of the program cannot be loaded, perhaps because the jar is damaged or was"
          + " replaced: "
          + message;
    }
    return unexpected(error);
  }

  private static String unexpected(Throwable failure) {
    return "this is a bug, please report it: " + failure;
  }
}
