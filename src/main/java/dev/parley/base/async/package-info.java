/** Loops whose steps return futures of Vert.x. */
package dev.parley.base.async;
