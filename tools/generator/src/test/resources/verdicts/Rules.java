package verdicts;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.ElementType.TYPE_USE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.OverridesAttribute;
import jakarta.validation.Payload;
import jakarta.validation.ReportAsSingleViolation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Null;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.util.Set;
import org.hibernate.validator.constraints.CompositionType;
import org.hibernate.validator.constraints.ConstraintComposition;
import org.hibernate.validator.constraints.Range;
import org.hibernate.validator.constraintvalidation.HibernateConstraintValidatorContext;

/** Custom and composed constraints, for both Doudou and Hibernate Validator. */
public interface Rules {
    @Target({FIELD, PARAMETER})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {OnFieldCheck.class})
    @interface OnField {
        String message() default "fails OnField";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Target({FIELD, METHOD})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {OnMethodCheck.class})
    @interface OnMethod {
        String message() default "fails OnMethod";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {PlainCheck.class})
    @interface Plain {
        String message() default "fails Plain";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Plain
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {})
    @interface AlsoPlain {
        String message() default "fails AlsoPlain";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {Never.class, Inherited.class, Even.class, Pair.class})
    @interface Specific {
        String message() default "fails Specific";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {NotNullCheck.class})
    @interface Needed {
        String message() default "fails Needed";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {LacksCheck.class})
    @interface Lacks {
        String value();
        String message() default "fails Lacks";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @NotBlank
    @Size
    @Lacks("?")
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {})
    @interface Word {
        @OverridesAttribute(constraint = Size.class) int max() default 3;
        @OverridesAttribute(constraint = Lacks.class, name = "value") String without() default "b";
        String message() default "fails Word";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Word(without = "1")
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {})
    @interface Nested {
        @OverridesAttribute(constraint = Word.class, name = "max") int value();
        String message() default "fails Nested";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Pattern(regexp = ".{1,3}")
    @Pattern(regexp = "never")
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {})
    @interface Second {
        @OverridesAttribute(constraint = Pattern.class, name = "regexp", constraintIndex = 1) String value();
        String message() default "fails Second";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @ConstraintComposition(CompositionType.OR)
    @Null
    @Pattern(regexp = "a+")
    @Range(min = 2, max = 30)
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {})
    @interface Either {
        String message() default "fails Either";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @ConstraintComposition(CompositionType.ALL_FALSE)
    @Size(min = 2, max = 3)
    @Plain
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {})
    @interface Neither {
        String message() default "fails Neither";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @ReportAsSingleViolation
    @Pattern(regexp = "[0-9]{1,3}")
    @Size(max = 3)
    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {Parsing.class})
    @interface Single {
        String message() default "fails Single";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    @Target({FIELD, METHOD, PARAMETER, TYPE_USE})
    @Retention(RUNTIME)
    @Constraint(validatedBy = {Explaining.class})
    @interface Explained {
        int most() default 2;
        String message() default "fails Explained";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
    }

    class OnFieldCheck extends WithoutA<OnField> {}

    class OnMethodCheck extends WithoutA<OnMethod> {}

    class PlainCheck extends WithoutA<Plain> {}

    class WithoutA<A extends Annotation> implements ConstraintValidator<A, Object> {
        @Override
        public boolean isValid(Object value, ConstraintValidatorContext context) {
            return value == null || !value.toString().contains("a");
        }
    }

    class Never implements ConstraintValidator<Specific, Object> {
        @Override
        public boolean isValid(Object value, ConstraintValidatorContext context) {
            return value == null;
        }
    }

    class NotNullCheck implements ConstraintValidator<Needed, String> {
        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            return value != null && !value.contains("b");
        }
    }

    class Even implements ConstraintValidator<Specific, Number> {
        @Override
        public boolean isValid(Number value, ConstraintValidatorContext context) {
            return value == null || value.intValue() % 2 == 0;
        }
    }

    class Pair implements ConstraintValidator<Specific, Set<?>> {
        @Override
        public boolean isValid(Set<?> value, ConstraintValidatorContext context) {
            return value == null || !value.contains("a");
        }
    }

    class Brief<T> implements ConstraintValidator<Specific, T> {
        @Override
        public boolean isValid(T value, ConstraintValidatorContext context) {
            return value == null || value.toString().length() < 3;
        }
    }

    class Inherited extends Brief<CharSequence> {}

    class Parsing implements ConstraintValidator<Single, String> {
        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            return value == null || Integer.parseInt(value) > 1;
        }
    }

    class LacksCheck implements ConstraintValidator<Lacks, String> {
        private String part;

        @Override
        public void initialize(Lacks lacks) {
            part = lacks.value();
        }

        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            return value == null || !value.contains(part);
        }
    }

    class Explaining implements ConstraintValidator<Explained, String> {
        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            if (value == null || value.length() <= 2) {
                return context.getClockProvider().getClock().millis() > 0;
            }
            if (value.contains("a")) {
                context.disableDefaultConstraintViolation();
            }
            context.unwrap(HibernateConstraintValidatorContext.class).addMessageParameter("given", value);
            context.buildConstraintViolationWithTemplate("{given} is longer than {most}")
                    .addPropertyNode("letters").addPropertyNode("last").inIterable().atIndex(2)
                    .addConstraintViolation();
            return false;
        }
    }
}
