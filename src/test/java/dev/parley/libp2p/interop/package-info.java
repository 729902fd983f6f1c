/// Interoperation with js-libp2p: its nodes run as processes, from packages that npm installs by
/// the lock files in `src/test/interoperability/js`.
package dev.parley.libp2p.interop;
