import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// Runs the test of a guide, which VertxVersionsIT copies to ChatTest.java.
public class RunChatTest {
  public static void main(String[] args) {
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(ChatTest.class))
                .build(),
            results);
    results.getSummary().getFailures().forEach(failure -> failure.getException().printStackTrace());
    IO.println("passed: " + results.getSummary().getTestsSucceededCount());
  }
}
