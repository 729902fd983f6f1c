/// Access control for a private node, and the endpoints for invite links, joining and the roster.
@NullMarked
package dev.parley.node.http.roster;

import org.jspecify.annotations.NullMarked;
