package blog;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Table
public record Users(
        @Id @GeneratedValue long id,
        @Pattern(regexp = "[a-z]+", flags = Pattern.Flag.CASE_INSENSITIVE) String login,
        String passwordHash,
        @Nullable String resetToken,
        @Nullable String mailPassword,
        java.util.Optional<String> ftpPwd,
        @Column(options = "default true") boolean active,
        @Column(options = "default 'en'") @Size(max = 2) @Nullable String language,
        @Column(options = "default current_timestamp", insertable = false, updatable = false)
                Instant passwordChangedAt,
        @Version int version) {}
