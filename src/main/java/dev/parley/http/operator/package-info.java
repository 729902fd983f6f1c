/** The endpoints for operators, and who may call them. */
package dev.parley.http.operator;
