/**
 * Configuration: parses and validates the settings of a node, and turns them into typed options.
 */
package dev.parley.node.config;
