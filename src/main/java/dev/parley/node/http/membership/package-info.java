/**
 * Access control for a private node, and the endpoints for invite links, joining and the roster.
 */
package dev.parley.node.http.membership;
