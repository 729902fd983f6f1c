/** Health checks: finds a node's problems, and describes them for its operator. */
package dev.parley.http.health;
