/// The `parley demos` commands: clients of the Demos servers, and access to their audit log.
@NullMarked
package dev.parley.cli.demos;

import org.jspecify.annotations.NullMarked;
