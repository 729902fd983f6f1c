/// Rateless set reconciliation (Yang, Gilad and Alizadeh, SIGCOMM 2024): finds the difference of
/// two sets from a number of coded symbols that is proportional to the difference, not to the sets.
@NullMarked
package dev.parley.node.sync.sketch;

import org.jspecify.annotations.NullMarked;
