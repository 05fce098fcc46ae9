package checks;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

// region: isbn
@Target(ElementType.TYPE_USE)
@Constraint(validatedBy = Isbn.Check.class)
public @interface Isbn {
    int digits() default 13;

    String message() default "must have {digits} digits";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    final class Check implements ConstraintValidator<Isbn, String> {
        private int digits;

        @Override
        public void initialize(Isbn isbn) {
            digits = isbn.digits();
        }

        @Override
        public boolean isValid(String text, ConstraintValidatorContext context) {
            return text.matches("[0-9]{" + digits + "}");
        }
    }
}
// endregion
