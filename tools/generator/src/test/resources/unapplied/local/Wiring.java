package local;

import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Min;
import java.util.function.Supplier;
import library.Loans;
import org.springframework.security.access.prepost.PreAuthorize;

class Wiring {
    final Supplier<Loans> anonymous = () -> new Loans() {
        @RolesAllowed("admin") public void deleteLoan(long book) {} // ! put @RolesAllowed on the interface Loans
    };

    final Loans repeating = new Loans() {
        @RolesAllowed("librarian") public void deleteLoan(@Min(1) long book) {}
    };

    Loans local() {
        class Local implements Loans {
            public void deleteLoan(@Min(2) long book) {} // ? put @Min on the interface Loans
        }
        return new Local();
    }

    enum Constants implements Loans {
        ONE {
            @PreAuthorize("denyAll") public void deleteLoan(long book) {} // ! @PreAuthorize
        }
    }
}
