package org.hibernate.validator.constraints;

import jakarta.validation.Constraint;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Has the form of CPF in Hibernate Validator 9.0: a pattern, and a check that the library keeps to itself. */
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE_USE})
@Pattern(regexp = "[0-9]{11}")
@Constraint(validatedBy = {})
public @interface PartlyKnown {}
