/// Replicates settings such as contacts, blocks and mutes between the devices of one user. The
/// protocol page "Multi-device sync" specifies the format.
@NullMarked
package dev.parley.client.devices;

import org.jspecify.annotations.NullMarked;
