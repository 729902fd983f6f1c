package dev.parley.http;

import dev.parley.bus.Addresses;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.NodeId;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.ext.web.Router;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What the HTTP server needs from its node.
 *
 * @param addresses event bus addresses of the writer, the reader and the network
 * @param node the peer id for which requests are signed
 * @param operators who may operate the node
 * @param clock the clock with which signed times are compared
 * @param meters the metrics that {@code /metrics} serves
 * @param version the version of the software
 * @param routes adds the routes of an embedding program, once per event loop; they come before the
 *     node's own. Null for none
 * @param listening ports of other servers in the process by name, for {@code /health/ready}
 */
public record HttpServices(
    HttpOptions options,
    Addresses addresses,
    NodeId node,
    Signatures signatures,
    OperatorOptions operators,
    InstantSource clock,
    PrometheusMeterRegistry meters,
    String version,
    Consumer<Router> routes,
    Map<String, Integer> listening) {}
