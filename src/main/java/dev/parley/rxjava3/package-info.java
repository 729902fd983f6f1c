/// RxJava 3 wrappers of the node and the clients. Results are cold: each subscription makes the
/// call.
@NullMarked
package dev.parley.rxjava3;

import org.jspecify.annotations.NullMarked;
