/**
 * Access to Netty below Vert.x. The public API of Vert.x does not offer it, so this package uses
 * its internal API; check it at each upgrade of Vert.x.
 */
package dev.parley.base.netty;
