/// Access to the internal APIs of Vert.x, and to Netty and the sockets below it. No other package
/// may use those APIs, and each class says why it does. Review them at each upgrade of Vert.x.
@NullMarked
package dev.parley.base.netty;

import org.jspecify.annotations.NullMarked;
