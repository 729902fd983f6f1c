package dev.parley.cli.shell;

/// Runs an action when the process is stopped, for example by Ctrl-C, unless closed before.
public final class ShutdownHook implements AutoCloseable {

  private final Thread hook;

  public ShutdownHook(Runnable action) {
    hook = new Thread(action, "on-exit");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is already shutting down, so the hook cannot be removed.
    }
  }
}
