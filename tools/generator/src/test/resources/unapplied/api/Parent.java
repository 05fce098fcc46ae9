package api;

import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Min;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;

public interface Parent {
    @PreAuthorize("denyAll") String getInherited(); // ! @PreAuthorize

    @GetMapping("/mapped") String getMapped(); // ? @Get

    @RolesAllowed("admin") String getAgain( // ! @RolesAllowed
            @Min(1) int page); // ? @Min

    @RolesAllowed("admin") String getRepeated(@Min(1) int page);
}
