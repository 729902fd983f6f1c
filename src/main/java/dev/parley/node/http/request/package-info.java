/**
 * The endpoints, how their parameters, bodies and credentials are read, and the errors that refuse
 * them.
 */
package dev.parley.node.http.request;
