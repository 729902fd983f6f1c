/// Stores the messages of the Demos servers until clients fetch them, with a signed audit log. It
/// has a database of its own, which [dev.parley.node.store] opens, checks and repairs.
///
/// In the code, such a message is a **letter**, and a **realm** is a namespace of user names.
@NullMarked
package dev.parley.compat.demos.mail;

import org.jspecify.annotations.NullMarked;
