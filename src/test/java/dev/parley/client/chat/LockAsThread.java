package dev.parley.client.chat;

import static dev.parley.Wait.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A lock that stands for a model's one thread, so that a test can run its assertions there. */
final class LockAsThread implements Executor {

  @Override
  public void execute(Runnable task) {
    if (Thread.currentThread().getName().equals("parley-client")) {
      // Within a procedure, the model's calls would wait for the node while they hold the lock.
      await(CompletableFuture.runAsync(() -> run(task), work -> new Thread(work).start()));
    } else {
      run(task);
    }
  }

  private synchronized void run(Runnable task) {
    task.run();
  }
}
