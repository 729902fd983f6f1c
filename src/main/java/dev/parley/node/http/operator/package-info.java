/** The administrative endpoints for operators, and their authorization. */
package dev.parley.node.http.operator;
