/** Metrics, probes, and the checks that find the problems of a node. */
package dev.parley.node.monitoring;
