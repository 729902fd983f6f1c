/**
 * Direct encrypted sessions between two people, compatible with p2p-chat, with extensions between
 * two Parleys.
 */
package dev.parley.compat.direct;
