/**
 * Access to the Netty layer below Vert.x. This package uses internal Vert.x APIs, so review it at
 * each Vert.x upgrade.
 */
@NullMarked
package dev.parley.base.netty;

import org.jspecify.annotations.NullMarked;
