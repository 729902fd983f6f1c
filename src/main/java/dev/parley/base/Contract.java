package dev.parley.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Tells NullAway how a method's result depends on its arguments. For example, `"null -> false"`
/// says that the argument is not null if the method returns true.
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Contract {
  String value();
}
