/** Observability: Prometheus metrics, liveness and readiness probes, and health checks. */
package dev.parley.node.monitoring;
