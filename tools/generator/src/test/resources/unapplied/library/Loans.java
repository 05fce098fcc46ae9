package library;

import com.fasterxml.jackson.annotation.*;
import io.doudou.service.*;
import jakarta.annotation.security.*;
import jakarta.validation.constraints.*;
import org.springframework.security.access.prepost.PreAuthorize;

@Service
public interface Loans {
    @RolesAllowed("librarian") void deleteLoan(@Min(1) long book);

    record Reader(@JsonIgnore String hash) {}

    interface Reports {
        @PreAuthorize("denyAll") String getReport();
    }
}
