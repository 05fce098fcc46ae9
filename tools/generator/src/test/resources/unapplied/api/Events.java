package api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.doudou.service.Topic;
import jakarta.annotation.security.DenyAll;

public interface Events {
    record Joined(@JsonIgnore String password) {} // ! @JsonIgnore

    @Topic("joined") @DenyAll void joined(Joined event); // ! @DenyAll
}
