package api;

import jakarta.annotation.security.*;
import jakarta.validation.constraints.*;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.*;

public interface Parent {
    @PreAuthorize("denyAll") String getInherited(); // ! @PreAuthorize

    @GetMapping("/mapped") String getMapped(); // ? @Get

    @RolesAllowed("admin") String getAgain( // ! @RolesAllowed
            @Min(1) int page); // ? @Min

    @RolesAllowed("admin") String getRepeated(@Min(1) int page);
}
