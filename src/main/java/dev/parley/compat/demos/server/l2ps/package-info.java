/** The L2PS messaging server: letters between Ed25519 keys of one network (specification B). */
package dev.parley.compat.demos.server.l2ps;
