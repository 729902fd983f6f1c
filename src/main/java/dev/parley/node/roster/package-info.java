/// The node's own membership: selects the access mode, creates or joins a private network, and
/// signs the ops that maintain the roster.
@NullMarked
package dev.parley.node.roster;

import org.jspecify.annotations.NullMarked;
