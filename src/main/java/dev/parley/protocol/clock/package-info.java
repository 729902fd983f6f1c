/// The hybrid logical clock (HLC), whose timestamps order records across nodes.
@NullMarked
package dev.parley.protocol.clock;

import org.jspecify.annotations.NullMarked;
