package api;

import com.fasterxml.jackson.annotation.*;
import io.doudou.service.*;
import jakarta.annotation.security.*;

public interface Events {
    record Joined(@JsonIgnore String password) {} // ! @JsonIgnore

    @Topic("joined") @DenyAll void joined(Joined event); // ! @DenyAll
}
