/** Loops whose steps return futures of Vert.x, and timers that run only while there is work. */
package dev.parley.base.async;
