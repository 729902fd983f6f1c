/// The endpoints for operators and for monitoring, and their authorization.
@NullMarked
package dev.parley.node.http.operator;

import org.jspecify.annotations.NullMarked;
