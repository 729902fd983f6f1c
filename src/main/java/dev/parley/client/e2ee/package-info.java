/// End-to-end encryption: user keys, the rotation and distribution of chat keys, and message
/// encryption. The protocol page "End-to-end encryption" specifies the format.
@NullMarked
package dev.parley.client.e2ee;

import org.jspecify.annotations.NullMarked;
