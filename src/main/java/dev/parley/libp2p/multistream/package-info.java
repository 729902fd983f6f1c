/** Protocol negotiation for connections and streams: multistream-select 1.0. */
package dev.parley.libp2p.multistream;
