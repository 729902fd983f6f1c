/// Whole nodes among members of their network that were not made by us: the programs in
/// `src/test/interoperability/js/foreign` know the protocol from its description alone.
package dev.parley.node.interop;
