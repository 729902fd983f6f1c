package dev.parley;

import java.util.concurrent.ForkJoinPool;
import java.util.function.Predicate;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfiguration;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfigurationStrategy;

/// How many test classes run at once: two more than there are cores, since many tests wait. JUnit's
/// own strategy for that has no upper limit, which the shared heap needs.
public final class Parallelism
    implements ParallelExecutionConfigurationStrategy, ParallelExecutionConfiguration {

  private static final int THREADS = Math.min(Runtime.getRuntime().availableProcessors() + 2, 6);

  @Override
  public ParallelExecutionConfiguration createConfiguration(ConfigurationParameters parameters) {
    return this;
  }

  @Override
  public int getParallelism() {
    return THREADS;
  }

  @Override
  public int getMinimumRunnable() {
    return THREADS;
  }

  @Override
  public int getMaxPoolSize() {
    return THREADS;
  }

  @Override
  public int getCorePoolSize() {
    return THREADS;
  }

  @Override
  public int getKeepAliveSeconds() {
    return 30;
  }

  @Override
  public Predicate<? super ForkJoinPool> getSaturatePredicate() {
    return _ -> true;
  }
}
