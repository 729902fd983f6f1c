/** The endpoints for operators, and who may call them. */
package dev.parley.node.http.operator;
