package dev.parley;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Skips a test on other systems, because it uses /proc, GNU tools or all of 127.0.0.0/8.
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
public @interface NeedsLinux {}
