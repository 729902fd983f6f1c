/** Direct encrypted sessions between two users without a node, compatible with p2p-chat. */
package dev.parley.compat.direct;
