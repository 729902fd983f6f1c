/** The administrative endpoints for operators, and their authorization. */
@NullMarked
package dev.parley.node.http.operator;

import org.jspecify.annotations.NullMarked;
