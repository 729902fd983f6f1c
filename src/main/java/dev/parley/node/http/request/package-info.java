/**
 * The table of endpoints, the parsing of parameters, bodies and credentials, and the error codes.
 */
package dev.parley.node.http.request;
