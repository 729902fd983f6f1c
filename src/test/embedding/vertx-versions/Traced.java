import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import java.util.Collection;

/// Serves a node on its own port and below /chat/, and prints each span as a line of JSON.
public class Traced {
  public static void main(String[] args) {
    SdkTracerProvider spans =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(new Printer()))
            .build();
    OpenTelemetrySdk sdk = OpenTelemetrySdk.builder().setTracerProvider(spans).build();
    Vertx vertx = Vertx.builder().withTracer(new OpenTelemetryTracingFactory(sdk)).build();

    JsonObject settings =
        new JsonObject()
            .put("data", args[0])
            .put("http", JsonObject.of("port", 0))
            .put("p2p", JsonObject.of("listen", JsonArray.of()));
    Parley node = Parley.create(vertx, ParleyOptions.fromJson(settings)).await();
    Router router = Router.router(vertx);
    router.route("/chat/*").subRouter(node.router());
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    System.out.println("http://127.0.0.1:" + node.httpPort());
    System.out.println("http://127.0.0.1:" + port + "/chat");
    System.out.println("ready");
  }

  private static final class Printer implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
      for (SpanData span : spans) {
        System.out.println(
            new JsonObject()
                .put("id", span.getSpanId())
                .put("parent", span.getParentSpanId())
                .put("name", span.getName())
                .put("attributes", span.getAttributes().toString()));
      }
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }
}
