package blog;

import io.doudou.data.TenantId;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Table
public record Ticket(@Id @GeneratedValue long id, @TenantId @Nullable UUID org, String title) {}
