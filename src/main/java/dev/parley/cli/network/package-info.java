/// The `parley network` commands, which administer the users, nodes and settings of a private
/// network.
@NullMarked
package dev.parley.cli.network;

import org.jspecify.annotations.NullMarked;
