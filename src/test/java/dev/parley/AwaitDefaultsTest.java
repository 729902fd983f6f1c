package dev.parley;

import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

class AwaitDefaultsTest {

  @Test
  void a_wait_does_not_fail_for_an_exception_in_another_thread() {
    Thread other =
        new Thread(
            () -> {
              throw new IllegalStateException("thrown on purpose by AwaitDefaultsTest");
            });

    await()
        .until(
            () -> {
              if (other.getState() == Thread.State.NEW) {
                other.start();
                other.join();
                return false;
              }
              return true;
            });
  }
}
