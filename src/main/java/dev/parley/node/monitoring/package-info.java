/// Observability: Prometheus metrics, liveness and readiness probes, and health checks.
@NullMarked
package dev.parley.node.monitoring;

import org.jspecify.annotations.NullMarked;
