/// Builds, signs and sends the membership ops of groups and of the roster.
@NullMarked
package dev.parley.client.groups;

import org.jspecify.annotations.NullMarked;
