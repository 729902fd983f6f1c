/// Anti-entropy sync between a device and its node: compares their messages, downloads missing
/// ones, and re-uploads records that the node has lost. All methods block, so they run in
/// [dev.parley.client.Procedures].
@NullMarked
package dev.parley.client.sync;

import org.jspecify.annotations.NullMarked;
