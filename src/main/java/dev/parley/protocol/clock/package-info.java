/** The hybrid logical clock (HLC), whose timestamps order records across nodes. */
package dev.parley.protocol.clock;
