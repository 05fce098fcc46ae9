package library;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.doudou.service.Service;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Min;
import org.springframework.security.access.prepost.PreAuthorize;

@Service
public interface Loans {
    @RolesAllowed("librarian") void deleteLoan(@Min(1) long book);

    record Reader(@JsonIgnore String hash) {}

    interface Reports {
        @PreAuthorize("denyAll") String getReport();
    }
}
