package dev.parley.http;

import dev.parley.http.pages.Pages;
import dev.parley.http.push.WebPush;
import io.vertx.core.Vertx;
import java.util.UUID;

/** The state that all HTTP event loops of one node share. */
record HttpShared(
    HttpServices services,
    HttpMetrics metrics,
    NetworkMetrics network,
    StreamQuota streams,
    StreamMetrics streamMetrics,
    RateLimiter perIp,
    RateLimiter perAddress,
    Cors cors,
    ForeignPages foreignPages,
    Operators operators,
    ReplayGuard repeats,
    LogLevel logLevel,
    WebPush push,
    Pages pages) {

  /** Blocks on the disk. */
  static HttpShared of(Vertx vertx, HttpServices services) {
    HttpOptions options = services.options();
    StreamQuota streams = new StreamQuota(options.streams(), options.limits().connections());
    Cors cors = new Cors(options.corsOrigins(), options.isLocal());
    String pageCode = UUID.randomUUID().toString();
    return new HttpShared(
        services,
        new HttpMetrics(services.meters(), options.limits().memoryBytes()),
        new NetworkMetrics(services.meters(), services.clock()),
        streams,
        new StreamMetrics(services.meters(), streams),
        new RateLimiter("ip", options.perIp(), System::nanoTime),
        new RateLimiter("address", options.perAddress(), System::nanoTime),
        cors,
        new ForeignPages(options.isLocal(), cors, pageCode),
        Operators.load(services.operators()),
        new ReplayGuard(services.clock().millis()),
        new LogLevel(vertx, services.operators().log()),
        WebPush.load(options.push()),
        Pages.load(pageCode));
  }
}
