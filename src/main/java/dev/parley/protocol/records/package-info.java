/** The signed records that nodes store and replicate, and their canonical encoding. */
package dev.parley.protocol.records;
