package io.doudou.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class that Doudou has generated. Unlike the JDK's annotation of this name, it stays in
 * the class file, where JaCoCo and other coverage tools look for it.
 */
@Internal
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Generated {}
