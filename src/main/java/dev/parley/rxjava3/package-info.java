/** The node and its clients for RxJava 3: nothing happens until a subscription makes the call. */
package dev.parley.rxjava3;
