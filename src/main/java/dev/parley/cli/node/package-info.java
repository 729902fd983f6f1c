/** The operator's commands, which run, inspect, back up and repair a node. */
package dev.parley.cli.node;
